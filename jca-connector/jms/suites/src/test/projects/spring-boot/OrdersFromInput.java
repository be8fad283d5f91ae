package com.acme;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Places an order for each line of the standard input, in place of a web layer. */
@Component
class OrdersFromInput {

    private final Orders orders;

    OrdersFromInput(Orders orders) {
        this.orders = orders;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        new Thread(() -> input.lines().forEach(orders::place), "sender").start();
    }
}
