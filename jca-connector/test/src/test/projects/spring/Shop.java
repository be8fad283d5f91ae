package com.acme;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** The application of the Spring example: it greets each guest. */
@SpringBootApplication
public class Shop {

    private final KafkaTemplate<String, String> kafka;

    Shop(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    @KafkaListener(topics = "guests", groupId = "reception")
    void greet(String guest) {
        kafka.send("greetings", "Welcome, " + guest);
    }
}
