package org.milena.tests.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * JMS queues whose names Kafka has to escape, each with a share group and a dead-letter topic. Queue {@code i} has {@code i % 5 + 1} messages, and
 * only queue 0 has dead letters.
 */
final class QueueScene {

    /** The value of every message and dead letter. It looks like an escaped name, and must be shown as it is. */
    static final String VALUE = "user--u0021text";
    private static final String DEAD_LETTER_SUFFIX = ".DLT";

    private final Console console;
    private final RestClient rest;
    private final String prefix = "q" + UUID.randomUUID().toString().substring(0, 8);
    private final int queues;

    QueueScene(Console console, int queues) {
        this.console = console;
        this.rest = RestClient.byPassword(console, "admin", console.password());
        this.queues = queues;
    }

    /** What all names begin with. */
    String prefix() {
        return prefix;
    }

    String name(int queue) {
        return prefix + "/<b>주문" + String.format("%03d", queue);
    }

    /** The name of the queue's topic and group. */
    String id(int queue) {
        return prefix + "--u002F--u003Cb--u003E--uC8FC--uBB38" + String.format("%03d", queue);
    }

    String deadLetterTopic(int queue) {
        return id(queue) + DEAD_LETTER_SUFFIX;
    }

    void create(int deadLetters) throws Exception {
        try (Admin admin = console.createAdminClient()) {
            admin.createTopics(topics().stream().map(topic -> new NewTopic(topic, 1, (short) 1)
                    .configs(Map.of("milena.jms.destination", "queue"))).toList()).all().get();
            Map<ConfigResource, List<AlterConfigOp>> configs = new HashMap<>();
            for (int i = 0; i < queues; i++) {
                ConfigEntry topic = new ConfigEntry("errors.deadletterqueue.topic.name", deadLetterTopic(i));
                configs.put(new ConfigResource(ConfigResource.Type.GROUP, id(i)), List.of(new AlterConfigOp(topic, AlterConfigOp.OpType.SET)));
            }
            admin.incrementalAlterConfigs(Map.copyOf(configs)).all().get();
        }
        produce(deadLetters);
        for (int i = 0; i < queues; i++) {
            rest.call("POST", "/share-groups", "{\"name\":\"" + id(i) + "\",\"offsets\":{\"topics\":[\"" + id(i) + "\"],\"to\":\"earliest\"}}", 200);
        }
    }

    private List<String> topics() {
        return IntStream.range(0, queues).boxed().flatMap(queue -> Stream.of(id(queue), deadLetterTopic(queue))).toList();
    }

    private void produce(int deadLetters) throws ExecutionException, InterruptedException {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", console.bootstrap()), new StringSerializer(), new StringSerializer())) {
            List<Future<?>> sent = new ArrayList<>();
            for (int queue = 0; queue < queues; queue++) {
                for (int i = 0; i <= queue % 5; i++) {
                    sent.add(producer.send(new ProducerRecord<>(id(queue), VALUE)));
                }
            }
            for (int i = 0; i < deadLetters; i++) {
                ProducerRecord<String, String> letter = new ProducerRecord<>(deadLetterTopic(0), VALUE);
                Map.of("topic", id(0), "partition", "0", "offset", String.valueOf(i), "group", id(0), "cause", "java.lang.IllegalStateException")
                        .forEach((header, value) -> letter.headers().add("milena.dead-letter." + header, value.getBytes(StandardCharsets.UTF_8)));
                sent.add(producer.send(letter));
            }
            for (Future<?> each : sent) {
                each.get();
            }
        }
    }

    /** Deletes what the test has left of the queues. */
    void delete() throws Exception {
        try (Admin admin = console.createAdminClient()) {
            for (Future<Void> deletion : admin.deleteTopics(topics()).topicNameValues().values()) {
                try {
                    deletion.get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                        throw e;
                    }
                }
            }
        }
        for (int i = 0; i < queues; i++) {
            rest.send("DELETE", "/groups/" + id(i), null);
        }
    }
}
