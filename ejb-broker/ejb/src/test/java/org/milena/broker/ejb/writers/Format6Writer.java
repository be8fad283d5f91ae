package org.milena.broker.ejb.writers;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.milena.client.ClientConfig;
import org.milena.client.Cluster;
import org.milena.client.Endpoint;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.SocketIo;
import org.milena.client.SplitTransaction;

/**
 * Leaves a share group with priorities and a topic of dead letters. It then reports a split transaction until its standard input has data, because
 * only the REST API shows whether the report has arrived.
 */
public final class Format6Writer {

    /** With every second one discarded, the marks fit into an offset's metadata only if they are deflated. */
    private static final int DEAD_LETTERS = 2400;
    /** 1 January 2026. */
    private static final long SPLIT_TIME = 1_767_225_600_000L;

    private Format6Writer() {
    }

    public static void main(String[] arguments) throws Exception {
        try (Clients clients = new Clients(arguments[0])) {
            writePriorities(clients);
            writeDeadLetters(clients);
        }
        reportSplitTransaction(arguments[0]);
    }

    private static void writePriorities(Clients clients) throws Exception {
        clients.create("alarms", Map.of());
        clients.alter(ConfigResource.Type.GROUP, "urgent", Map.of("milena.share.priority.enable", "true"));
        clients.admin().alterShareGroupOffsets("urgent", Map.of(new TopicPartition("alarms", 0), 0L)).all().get();
        try (KafkaProducer<String, String> producer = clients.producer(Map.of())) {
            for (String priority : new String[] {"1", "9", "4"}) {
                producer.send(record("alarms", priority, "JMSPriority", priority)).get();
            }
        }
    }

    private static void writeDeadLetters(Clients clients) throws Exception {
        clients.create("parcels.DLT", Map.of());
        try (KafkaProducer<String, String> producer = clients.producer(Map.of("compression.type", "gzip", "linger.ms", 1000))) {
            for (int i = 0; i < DEAD_LETTERS; i++) {
                producer.send(record("parcels.DLT", "", "milena.dead-letter.topic", "parcels"));
            }
        }
    }

    private static ProducerRecord<String, String> record(String topic, String value, String header, String headerValue) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, value);
        record.headers().add(header, headerValue.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    private static void reportSplitTransaction(String bootstrap) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), thread); Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT)) {
            ResourceManager manager = new ResourceManager(new ServerProcess("shop-1", "first"), "1");
            manager.report(cluster, new SplitTransaction("131077:0a0b:0c", true, "Orders.paid", "orders-3 at offset 17",
                    "FATAL: Verbindung für \"shop\" beendet", SPLIT_TIME));
            Clients.await("the report's arrival", () -> {
                manager.settle(cluster);
                return System.in.available() > 0;
            });
        } finally {
            thread.shutdown();
        }
    }
}
