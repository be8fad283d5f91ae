package org.milena.benchmarks.artemis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Side;
import org.milena.benchmarks.method.Workload;

/** Milena and Artemis in one application server, with the same transaction manager and data source. */
public final class Xa implements Scene {

    private static final int SENDERS = 16;
    private static final double FIRST_RATE_GUESS = 300;
    /** A backlog is larger by this factor than the last rate suggests, because a short turn is repeated. */
    private static final double BACKLOG_MARGIN = 1.15;
    private static final List<Metric> METRICS = List.of(Metric.RATE, Metric.CPU);

    private final XaServer server = new XaServer();

    @Override
    public String name() {
        return "xa";
    }

    @Override
    public List<Workload> workloads() {
        Side artemisSending = sending("Artemis", "artemis");
        Side artemisReceiving = receiving("Artemis", "artemis", "receive");
        Side receiving = receiving("Milena", "milena", "receive");
        return List.of(
                new Workload("xa-send", "sending a message with a row", METRICS, sending("Milena", "milena"), artemisSending),
                new Workload("xa-receive", "receiving a message with a row", METRICS, receiving, artemisReceiving),
                both("xa-queue", "a queue of 32 workers, each delivery with 10 ms of work and a row", "queue"),
                new Workload("xa-batch", "receiving with rows, Milena in batches of up to 100", METRICS,
                        receiving("Milena", "milena", "receive-batch"), artemisReceiving),
                both("xa-ordered", "the queue with order per key", "ordered-rows"),
                both("ordered", "the same without a row, in one phase", "ordered"),
                new Workload("xa-ceiling", "sending, with a resource that does nothing in Milena's place", METRICS,
                        sending("no broker", "nothing"), artemisSending),
                new Workload("xa-listener", "receiving, a listener method against Milena's message-driven bean", METRICS,
                        receiving("a listener method", "methods", "receive"), receiving));
    }

    private Workload both(String name, String description, String load) {
        return new Workload(name, description, METRICS, receiving("Milena", "milena", load), receiving("Artemis", "artemis", load));
    }

    private Side sending(String name, String broker) {
        return new Side(name, server::processes,
                meter -> server.run("workload=send&broker=" + broker + "&threads=" + SENDERS + "&ms=" + meter.length().toMillis(), meter));
    }

    /** The beans drain a backlog that was written before. */
    private Side receiving(String name, String broker, String load) {
        AtomicReference<Double> rate = new AtomicReference<>(FIRST_RATE_GUESS);
        return new Side(name, server::processes, meter -> {
            long messages = Math.round(rate.get() * BACKLOG_MARGIN * meter.length().toMillis() / 1e3);
            rate.set(server.run("workload=" + load + "&broker=" + broker + "&messages=" + messages, meter));
        });
    }

    @Override
    public String start(Path directory) throws Exception {
        return server.start(directory);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        server.close();
    }
}
