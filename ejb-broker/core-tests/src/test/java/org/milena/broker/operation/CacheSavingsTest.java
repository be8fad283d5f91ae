package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.cache.CacheCounters;
import org.milena.broker.log.LogCache.Use;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.tls.TlsServer;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.resource.DeviceReads;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;

/**
 * Measures what the segment cache saves each kind of reader on a standalone broker. The test prints the table for the performance reference, and
 * asserts only which readers read from the disk. For a cold page cache, the files are evicted from it and {@link SlowDisk} adds the disk latency.
 */
@LongRun
@EnabledOnOs(OS.LINUX)
class CacheSavingsTest {

    private static final Caller BEAN = new Caller("bean", Caller.Origin.APPLICATION, null);
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String LIMIT = "milena.segment.cache.bytes";
    private static final String ALWAYS = "milena.segment.cache.always";
    private static final int RECORDS = 100_000;
    private static final int LOOKUPS = 1_000;
    private static final int PASSES = Integer.getInteger("passes", 1);
    private static final long FIRST_TIMESTAMP_MS = System.currentTimeMillis();

    private interface Reader {
        void read() throws Exception;
    }

    private final SlowDisk disk = new SlowDisk();
    private EmbeddedBroker broker;
    private Path logs;

    @Test
    void withTheCacheNoReaderOfTheLogTailWaitsForTheDisk(@TempDir Path dir) throws Exception {
        Map<String, String> config = Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0", LIMIT, String.valueOf(256 << 20),
                ALWAYS, "true", "milena.log.scrub.interval.ms", "0",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(TlsServer.BROKER, dir.resolve("broker.pem")).toString());
        String trust = TlsServer.CA.writePemTruststore(dir.resolve("ca.pem")).toString();
        logs = dir.resolve("data");
        try (EmbeddedBroker started = EmbeddedBroker.start(logs, new InMemoryMetadataStore(), config, disk)) {
            broker = started;
            produce();
            Wait.until("all records are stored", () -> leader().segmentCache().storedBytes() >= leader().logs().log(PARTITION).orElseThrow().size());
            Map<String, Reader> readers = new LinkedHashMap<>();
            readers.put("bean", this::readInTheVm);
            readers.put("console", this::readAsTheConsole);
            readers.put("by time", this::lookUpByTimestamp);
            readers.put("socket", () -> readBySocket(broker.properties("bootstrap.servers", broker.bootstrap("PLAINTEXT"))));
            readers.put("TLS", () -> readBySocket(broker.properties("bootstrap.servers", broker.bootstrap("SSL"), "security.protocol", "SSL",
                    "ssl.truststore.type", "PEM", "ssl.truststore.location", trust)));
            for (int round = 0; round < 2 * PASSES; round++) { // JIT warm-up
                for (Reader reader : readers.values()) {
                    reader.read();
                }
            }
            measure("always, warm", readers, false);
            Wait.until("the broker notices a cold page cache", () -> {
                makeCold(true);
                readers.get("socket").read(); // the only reader that bypasses the cache at this point
                return leader().segmentCache().isPageCacheCold();
            });
            assertThat(measure("on, cold", readers, true)).allSatisfy((reader, blocks) -> assertThat(blocks).as(reader).isZero());
            alter(LIMIT, "0");
            Wait.until("the cache is empty", () -> leader().segmentCache().storedBytes() == 0);
            assertThat(measure("off, cold", readers, true)).allSatisfy((reader, blocks) -> assertThat(blocks).as(reader).isGreaterThan(100));
            measure("off, warm", readers, false);
        }
    }

    private Broker leader() {
        return broker.broker();
    }

    private void produce() {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(broker.properties("bootstrap.servers", broker.bootstrap("PLAINTEXT")),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), PARTITION.partition(), FIRST_TIMESTAMP_MS + i, null, new byte[1_000]));
            }
        }
    }

    private void alter(String key, String value) throws Exception {
        int brokerId = leader().metadata().image().controllerId();
        leader().operations().brokers().alterSettings(BEAN, brokerId, Map.of(key, value)).toCompletableFuture().get();
    }

    /** Prints the medians for each reader, and returns the number of disk blocks that each reader waited for. */
    private Map<String, Long> measure(String state, Map<String, Reader> readers, boolean cold) throws Exception {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        CacheCounters counters = leader().segmentCache().counters();
        Map<String, Long> blocks = new LinkedHashMap<>();
        for (Map.Entry<String, Reader> reader : readers.entrySet()) {
            long[] cpu = new long[PASSES];
            long[] time = new long[PASSES];
            long[] device = new long[PASSES];
            long hits = -Stream.of(Use.values()).mapToLong(counters::hitBytes).sum();
            long misses = -Stream.of(Use.values()).mapToLong(counters::missedBytes).sum();
            long before = disk.delayedBlocks();
            for (int pass = 0; pass < PASSES; pass++) {
                makeCold(cold);
                device[pass] -= DeviceReads.bytes();
                cpu[pass] -= system.getProcessCpuTime();
                time[pass] -= System.nanoTime();
                reader.getValue().read();
                time[pass] += System.nanoTime();
                cpu[pass] += system.getProcessCpuTime();
                device[pass] += DeviceReads.bytes();
            }
            hits += Stream.of(Use.values()).mapToLong(counters::hitBytes).sum();
            misses += Stream.of(Use.values()).mapToLong(counters::missedBytes).sum();
            blocks.put(reader.getKey(), disk.delayedBlocks() - before);
            System.out.printf("CacheSavingsTest: cache %-12s %-7s CPU %4d ms, time %4d ms, from the device %3d MB, hits %s%n", state, reader.getKey(),
                    median(cpu) / 1_000_000, median(time) / 1_000_000, median(device) >> 20,
                    hits == 0 ? "none" : 100 * hits / (hits + misses) + " %");
        }
        return blocks;
    }

    private static long median(long[] values) {
        return LongStream.of(values).sorted().toArray()[values.length / 2];
    }

    private void makeCold(boolean cold) throws Exception {
        disk.setCold(cold);
        if (cold) {
            leader().logs().log(PARTITION).orElseThrow().flush();
            try (Stream<Path> files = Files.walk(logs)) {
                for (Path file : files.filter(each -> each.toString().endsWith(".log")).toList()) {
                    assertThat(new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0").start().waitFor()).isZero();
                }
            }
        }
    }

    /** Fetches by passing request frames within the JVM, without a socket, as the connector does. */
    private void readInTheVm() throws Exception {
        RequestTarget target = new OverTheWireTest.SerializingTarget(leader().apis(), leader().inVmAccess().apply(1, () -> { }));
        for (long next = 0; next < RECORDS;) {
            FetchRequestData request = new FetchRequestData().setMaxBytes(1 << 20).setTopics(List.of(new FetchRequestData.FetchTopic()
                    .setTopic(PARTITION.topic()).setTopicId(leader().metadata().image().topic(PARTITION.topic()).id())
                    .setPartitions(List.of(new FetchRequestData.FetchPartition().setFetchOffset(next).setPartitionMaxBytes(1 << 20)))));
            FetchResponseData response = target.send(BEAN, request, FetchResponseData.class).get();
            next = ((MemoryRecords) response.responses().get(0).partitions().get(0).records()).lastBatch().orElseThrow().nextOffset();
        }
    }

    /** Reads page by page, as a search in the console does. */
    private void readAsTheConsole() throws Exception {
        for (long next = 0; next < RECORDS;) {
            next = leader().operations().records().read(BEAN,
                    new RecordQuery(PARTITION.topic(), PARTITION.partition(), next, RecordQuery.MAX_RECORDS, false))
                    .toCompletableFuture().get().next();
        }
    }

    private void lookUpByTimestamp() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < LOOKUPS; i++) {
            int offset = random.nextInt(RECORDS);
            assertThat(leader().operations().records().offsetAt(BEAN, PARTITION.topic(),
                    PARTITION.partition(), Instant.ofEpochMilli(FIRST_TIMESTAMP_MS + offset)).toCompletableFuture().get()).isEqualTo(offset);
        }
    }

    private void readBySocket(Properties config) {
        config.put("fetch.max.wait.ms", "10");
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            while (consumer.position(PARTITION) < RECORDS) {
                consumer.poll(Duration.ofSeconds(1));
            }
        }
    }
}
