package org.milena.tests.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Generates the traffic of a web shop for the manual's screenshots. The rate rises and falls, and one consumer group is too slow at the peaks. */
final class Shop implements AutoCloseable {

    /** The topic and share group of the JMS queue jms/invoices. */
    private static final String INVOICES = "jms--u002Finvoices";
    private static final List<String> TOPICS =
            List.of("orders", "payments", "customers", "warehouse.stock", "shipments", "emails", "page-views", INVOICES);
    private static final List<String> STATUSES = List.of("PLACED", "PAID", "SHIPPED");
    private static final int AVERAGE_PER_SECOND = 400;
    private static final Duration WAVE_PERIOD = Duration.ofMinutes(13);

    private final String bootstrap;
    private final Random random = new Random(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);

    Shop(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    /** Returns after {@code warmUp}. The traffic continues until the shop is closed. */
    void open(Duration warmUp) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(TOPICS.stream().map(Shop::topic).toList()).all().get();
        }
        threads.submit(this::produce);
        consume("billing", List.of("orders", "payments"), 10_000);
        consume("shipping", List.of("orders", "warehouse.stock"), 10_000);
        consume("newsletter", List.of("customers"), 10_000);
        consume("analytics", List.of("orders", "page-views"), 105);
        work("mailer", "emails", 40);
        work(INVOICES, INVOICES, 500);
        work("label-printer", "shipments", 500);
        closed.await(warmUp.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Optional.of(name.equals("orders") ? 6 : 3), Optional.empty()).configs(switch (name) {
            case "customers" -> Map.of("cleanup.policy", "compact");
            case "page-views" -> Map.of("retention.ms", String.valueOf(Duration.ofDays(1).toMillis()));
            case INVOICES -> Map.of("milena.jms.destination", "queue");
            default -> Map.of();
        });
    }

    private Void produce() throws InterruptedException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap, "client.id", "shop",
                "linger.ms", 100), new StringSerializer(), new StringSerializer())) {
            int number = 0;
            for (int second = 0; awaitNextSecond(); second++) {
                double rate = AVERAGE_PER_SECOND * (1 + 0.4 * Math.sin(2 * Math.PI * second / WAVE_PERIOD.toSeconds()) + 0.1 * random.nextGaussian());
                for (int i = 0; i < rate; i++) {
                    producer.send(record(number++));
                }
            }
        }
        return null;
    }

    private ProducerRecord<String, String> record(int number) {
        String customer = "c-" + random.nextInt(900);
        String value = "{\"order\":%d,\"status\":\"%s\",\"amount\":%s,\"customer\":\"%s\",\"items\":[{\"sku\":\"A-%d\",\"quantity\":%d}]}".formatted(
                number, STATUSES.get(random.nextInt(STATUSES.size())), random.nextInt(10_000) / 100.0, customer, random.nextInt(99),
                1 + random.nextInt(3));
        return new ProducerRecord<>(TOPICS.get(random.nextInt(TOPICS.size())), customer, value);
    }

    private void consume(String group, List<String> topics, int maxPerSecond) {
        Map<String, Object> configs = Map.of("bootstrap.servers", bootstrap, "group.id", group, "client.id", group + "-1",
                "auto.offset.reset", "earliest", "enable.auto.commit", false, "max.poll.records", maxPerSecond);
        threads.submit(() -> {
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(topics);
                while (awaitNextSecond()) {
                    consumer.poll(Duration.ofMillis(200));
                    consumer.commitSync();
                }
            }
            return null;
        });
    }

    /** Consumes a topic as a queue, and rejects a message now and then. */
    private void work(String group, String topic, int maxPerSecond) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(topic(topic + ".DLT"))).all().get();
            AlterConfigOp deadLetters = new AlterConfigOp(new ConfigEntry("errors.deadletterqueue.topic.name", topic + ".DLT"), OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(deadLetters))).all().get();
        }
        Map<String, Object> configs = Map.of("bootstrap.servers", bootstrap, "group.id", group, "client.id", group + "-1",
                "share.acknowledgement.mode", "explicit", "share.acquire.mode", "record_limit", "max.poll.records", maxPerSecond);
        threads.submit(() -> {
            try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
                member.subscribe(List.of(topic));
                while (awaitNextSecond()) {
                    member.poll(Duration.ofMillis(200)).forEach(record ->
                            member.acknowledge(record, record.offset() % 1_000 == 99 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT));
                }
            }
            return null;
        });
    }

    private boolean awaitNextSecond() throws InterruptedException {
        return !closed.await(1, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws InterruptedException {
        closed.countDown();
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.MINUTES);
    }
}
