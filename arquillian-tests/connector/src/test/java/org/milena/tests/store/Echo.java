package org.milena.tests.store;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.List;
import java.util.UUID;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.OnRecord;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.ReceivedRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Listeners of other shapes and with other attributes. Each describes what it gets in the topic store-echo. */
@Dependent
@DeclareTopic(name = "store-echo")
public class Echo {

    static volatile boolean partnerIsDown = true;

    @Inject
    @Topic("${store.echo}")
    Sender<String> echo;

    @OnRecord(topic = "store-batches", group = "store-batches", paused = true)
    void batch(List<ReceivedRecord<UUID, Payment>> records) {
        echo.sendAll(records.stream().map(record -> OutgoingRecord.of(record.key(), "batch of " + records.size() + ": " + record.value())
                .withHeader("source", record.header("source"))).toList());
    }

    @OnRecord(name = "renamed", topic = "overridden-by-the-config", group = "store-renamed", transactional = false)
    void configured(long number) {
        echo.send("configured " + number);
    }

    @OnRecord(topic = "store-calls", group = "store-calls", deliveryCountLimit = 2, redeliveryBackoffMs = 10,
            deadLetterOn = IllegalArgumentException.class, outageOn = ConnectException.class)
    void call(String request) {
        if (request.equals("invalid")) {
            throw new NumberFormatException("<b>not a number</b>");
        }
        if (partnerIsDown) {
            throw new UncheckedIOException(new ConnectException("The partner is down"));
        }
        echo.send("called " + request);
    }
}
