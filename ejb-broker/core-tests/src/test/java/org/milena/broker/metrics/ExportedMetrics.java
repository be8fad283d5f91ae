package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.handler.group.ListenerReports;
import org.milena.broker.handler.transaction.PendingCommitRequests;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.network.WireClient;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Tiering;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** Every metric that a broker can export, scraped from a cluster in which the features with metrics of their own are in use. */
final class ExportedMetrics {

    private static final Path SOURCES = Path.of("../core/src/main/java/org/milena/broker");
    private static final Pattern NAME_IN_SOURCE = Pattern.compile("\"((?:kafka|milena|jvm|process)_[a-z_]+)\"");
    /** Exists only during an outage of the database. */
    private static final String UNWRITABLE = "milena_partition_unwritable";
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    /** A metric family. The labels are those of all its series, without a histogram's {@code le}. */
    record Metric(String name, String type, String help, Set<String> labels) {
    }

    private final List<Metric> metrics = new ArrayList<>();
    private final Map<String, Map<String, Set<String>>> series = new HashMap<>();

    private ExportedMetrics(String text) {
        String help = null;
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP ")) {
                help = words[3];
            } else if (line.startsWith("# TYPE ")) {
                metrics.add(new Metric(words[2], words[3], help, new TreeSet<>()));
            } else {
                addSample(line, metrics.get(metrics.size() - 1));
            }
        }
    }

    private void addSample(String line, Metric metric) {
        Map<String, Set<String>> labels = series.computeIfAbsent(line.split("[{ ]")[0], name -> new TreeMap<>());
        for (Matcher label = LABEL.matcher(line); label.find();) {
            labels.computeIfAbsent(label.group(1), name -> new TreeSet<>()).add(label.group(2));
            metric.labels().add(label.group(1));
        }
        metric.labels().remove("le");
    }

    /** Fails if the sources name a metric that does not appear: extend {@link #use} for it. */
    static ExportedMetrics scrape(Path dir) throws Exception {
        Path keystore = CertificateAuthority.writePemKeystore(new CertificateAuthority().issue("CN=broker"), dir.resolve("broker.pem"));
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        Map<String, String> config = Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0",
                "ssl.keystore.location", keystore.toString(), "milena.tls.provider", "jdk", "milena.segment.cache.bytes", "0",
                "offsets.topic.num.partitions", "1", "quota.window.num", "2", "quota.window.size.seconds", "86400",
                "group.share.min.heartbeat.interval.ms", "50", "group.share.heartbeat.interval.ms", "50");
        Map<String, String> tiered = Tiering.brokerConfigs(dir.resolve("bucket"));
        tiered.putAll(config);
        InMemoryMetadataStore firstStore = store.forAnother();
        firstStore.setStandby(SynchronousStandby.PRESENT);
        try (EmbeddedBroker first = EmbeddedBroker.startMember(dir.resolve("1"), firstStore, tiered);
             var withoutCommit = new KafkaConsumer<>(first.properties("group.id", "readers", "group.protocol", "consumer",
                     "enable.auto.commit", "false"), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            join(first, withoutCommit);
            use(first);
            useRetention(first);
            useShareGroup(first);
            AtomicReference<String> healthy = new AtomicReference<>();
            try (EmbeddedBroker second = EmbeddedBroker.startMember(dir.resolve("2"), store.forAnother(),
                    Tiering.brokerConfigs(dir.resolve("bucket"), "node.id", "2", "milena.segment.cache.bytes", "0"));
                 Admin admin = Admin.create(first.properties())) {
                Wait.until("the second broker has joined", () -> hasBrokers(first, 2) && hasBrokers(second, 2));
                admin.createTopics(List.of(new NewTopic("replicated", Map.of(0, List.of(2, 1))),
                        new NewTopic("offline", Map.of(0, List.of(2))),
                        new NewTopic("tiered", Map.of(0, List.of(1))).configs(Tiering.topicConfigs()))).all().get();
                Wait.until("the tiered topic has figures", () -> first.broker().remoteLogs().statuses().stream().anyMatch(RemoteLogStatus::isKnown));
                List<String> declared = namesInSources();
                Wait.untilAsserted("every metric is exported", () -> {
                    ListenerReports.send(first.broker().apis(), "billing", ListenerReports.RUNNING);
                    PendingCommitRequests.send(first.broker().apis(), "web-1");
                    first.broker().operations().lagSampler().sample().join();
                    healthy.set(textOf(first) + backupSeries());
                    ExportedMetrics exported = new ExportedMetrics(healthy.get());
                    assertThat(declared).allMatch(name -> name.equals(UNWRITABLE) || exported.hasNameStartingWith(name));
                });
            }
            return new ExportedMetrics(healthy.get() + unwritableSeries(first, firstStore));
        }
    }

    /** Some exist only with a standby site, so they are made from a report. */
    private static String backupSeries() throws IOException {
        BackupReport report = new BackupReport(BackupReport.State.CURRENT, new BackupReport.Schedule(1, 1),
                new BackupReport.Point("point", Instant.EPOCH, 1, 1, 1), 1, Instant.EPOCH, "",
                List.of(new BackupReport.Standby(1, Instant.EPOCH, 0, false)), null,
                new BackupReport.Verification(Instant.EPOCH, 1, false, ""), List.of());
        BrokerMetrics metrics = new BrokerMetrics(() -> 0);
        metrics.observeBackup(() -> report, BrokerClock.SYSTEM);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("milena_backup_"))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** The second broker has stopped, so its topic is offline. */
    private static String unwritableSeries(EmbeddedBroker broker, InMemoryMetadataStore store) throws IOException {
        Wait.until("the second broker has left", () -> hasBrokers(broker, 1));
        store.failWith(new IllegalStateException("Connection refused"));
        Wait.until("a partition is unwritable", () -> !broker.broker().report().unwritable().isEmpty());
        String series = textOf(broker).lines().filter(line -> line.contains(UNWRITABLE)).collect(Collectors.joining("\n"));
        store.failWith(null);
        return series;
    }

    private static void join(EmbeddedBroker broker, KafkaConsumer<byte[], byte[]> consumer) {
        Wait.until("the broker has joined", () -> hasBrokers(broker, 1));
        consumer.subscribe(List.of("news"));
        Wait.until("the assignment", () -> consumer.poll(Duration.ofMillis(50)).isEmpty() && !consumer.assignment().isEmpty());
    }

    private static void use(EmbeddedBroker broker) throws Exception {
        limit(broker, "client-id", "limited", Map.of(QuotaType.PRODUCER_BYTE_RATE, 1.0, QuotaType.REQUEST_PERCENTAGE, 1e4,
                QuotaType.CONTROLLER_MUTATION_RATE, 0.001)); // A budget that has filled up again is forgotten.
        limit(broker, "ip", "127.0.0.1", Map.of(QuotaType.CONNECTION_CREATION_RATE, 1e4));
        try (Admin admin = Admin.create(broker.properties("client.id", "limited"))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            admin.alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0))).all().get();
        }
        var producer = new KafkaProducer<>(broker.properties("client.id", "limited"), new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>("orders", new byte[200_000])).get();
        } finally {
            producer.close(Duration.ZERO);
        }
        try (WireClient consumer = new WireClient(broker.port())) {
            consumer.call(ApiKeys.FETCH, 12, new FetchRequestData());
        }
        try (WireClient plaintext = new WireClient(broker.broker().server().addresses().get(1).getPort())) {
            plaintext.send(WireClient.frame(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData()));
        }
        broker.broker().metrics().connectionRejected("max.connections");
        broker.broker().metrics().answered("prepare", "XA_OK");
    }

    /** Deletes the records that a named group holds. */
    private static void useRetention(EmbeddedBroker broker) throws Exception {
        TopicPartition jobs = new TopicPartition("jobs", 0);
        try (Admin admin = Admin.create(broker.properties());
             var producer = new KafkaProducer<>(broker.properties("linger.ms", "0"), new ByteArraySerializer(), new ByteArraySerializer())) {
            admin.createTopics(List.of(new NewTopic(jobs.topic(), 1, (short) 1)
                    .configs(Map.of(RetentionKeys.GROUPS, "workers", RetentionKeys.MAX_HELD_BYTES, "1000000")))).all().get();
            admin.alterConsumerGroupOffsets("workers", Map.of(jobs, new OffsetAndMetadata(0))).all().get();
            broker.broker().operations().lagSampler().sample().get();
            for (int i = 0; i < 2; i++) {
                producer.send(new ProducerRecord<>(jobs.topic(), new byte[1])).get();
            }
            admin.deleteRecords(Map.of(jobs, RecordsToDelete.beforeOffset(2))).all().get();
        }
    }

    private static void useShareGroup(EmbeddedBroker broker) throws Exception {
        try (Admin admin = Admin.create(broker.properties())) {
            admin.alterShareGroupOffsets("invoicing", Map.of(new TopicPartition("orders", 0), 0L)).all().get();
        }
        broker.broker().operations().shareGroups().alterSettings(new Caller("test", Caller.Origin.APPLICATION, null), "invoicing",
                Map.of("milena.share.delayed.delivery.enable", "true")).toCompletableFuture().join();
        try (var producer = new KafkaProducer<>(broker.properties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            ProducerRecord<byte[], byte[]> delayed = new ProducerRecord<>("orders", new byte[1]);
            delayed.headers().add("milena.deliver-at", "2200-01-01T00:00:00Z".getBytes(StandardCharsets.UTF_8));
            producer.send(delayed);
            producer.send(new ProducerRecord<>("orders", new byte[1]));
        }
        try (var member = new KafkaShareConsumer<>(broker.properties("group.id", "invoicing"), new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            member.subscribe(List.of("orders"));
            Wait.until("the record after the delayed one is delivered", () -> member.poll(Duration.ofMillis(50))
                    .records(new TopicPartition("orders", 0)).stream().anyMatch(record -> record.offset() == 2));
        }
    }

    private static boolean hasBrokers(EmbeddedBroker broker, int count) {
        return broker.broker().metadata().image().brokers().size() == count;
    }

    private static void limit(EmbeddedBroker broker, String type, String name, Map<QuotaType, Double> limits) {
        broker.broker().operations().quotas().alter(new Caller("test", Caller.Origin.APPLICATION, null), new Entity(Map.of(type, name)), limits,
                Set.of()).toCompletableFuture().join();
    }

    private static String textOf(EmbeddedBroker broker) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Names, and the prefixes from which names are built. */
    private static List<String> namesInSources() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Stream.concat(Files.list(SOURCES), Files.list(SOURCES.resolve("metrics/prometheus")))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                NAME_IN_SOURCE.matcher(Files.readString(file)).results().forEach(name -> names.add(name.group(1)));
            }
        }
        return names;
    }

    private boolean hasNameStartingWith(String prefix) {
        return series.keySet().stream().anyMatch(name -> name.startsWith(prefix));
    }

    /** Ordered by name. */
    Collection<Metric> all() {
        return metrics;
    }

    /** The values of each label, by the name of the series: a histogram has three such names. */
    Map<String, Map<String, Set<String>>> series() {
        return series;
    }
}
