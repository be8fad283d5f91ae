package org.milena.tests.zones;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Database;

/**
 * The writes of one scenario, and the benchmark's method. A <em>stream</em> is a sequence of writes to one partition, one at a time.
 *
 * <ul>
 * <li>A stream has resumed with the acknowledgement of its first write that began after the zone was lost. A group of streams has resumed with its
 *     last stream.
 * <li>The database has failed over with the first such commit of a probe. Each surviving PostgreSQL has one, on a connection of its own.
 * <li>The partitions whose leader survives show the brokers' own delay: their requests wait in the leader until the ISR shrinks, which happens
 *     together with the elections. The lost leader's partition adds the time that the client needs to notice.
 * </ul>
 */
final class Load implements AutoCloseable {

    private static final int WRITES_AS_PROGRESS = 10;

    /** @param isSurviving false for the streams of the lost zone's server */
    private record Stream(String group, String name, boolean isSurviving, Callable<List<Write>> writes) {
    }

    private final ZoneCluster cluster;
    private final List<Stream> streams = new ArrayList<>();
    private final List<Writer> probes = new ArrayList<>();
    private final List<Connection> probeConnections = new ArrayList<>();
    private final List<Writer> plainWriters = new ArrayList<>();
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();

    Load(ZoneCluster cluster) {
        this.cluster = cluster;
    }

    /** @param victim the zone that will be lost */
    void start(Zone victim) throws IOException, SQLException {
        startProducer(Map.of(), partition -> partition + 1 == victim.number() ? "default producer, lost leader" : "surviving leaders");
        startProducer(configOfManual(), partition -> "producer of the manual");
        for (Zone zone : cluster.zones()) {
            zone.server().startLoad();
            for (int i = 0; i < LoadBean.PARTITIONS; i++) {
                int partition = i;
                streams.add(new Stream("XA", zone + " to partition " + partition, !zone.equals(victim), () -> zone.server().commits(partition)));
            }
        }
        for (Zone zone : cluster.zonesExcept(victim)) {
            Connection connection = zone.database().connect("orders");
            probeConnections.add(connection);
            probes.add(new Writer("the probe of " + zone, id -> commitIfPrimary(connection, id)));
        }
    }

    private static boolean commitIfPrimary(Connection connection, String id) throws SQLException {
        if (Database.query(connection, "SELECT pg_is_in_recovery()").contains("t")) {
            return false;
        }
        Database.execute(connection, "INSERT INTO probes VALUES ('" + id + "')");
        return true;
    }

    private static Map<String, Object> configOfManual() throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Manual.block("postgresql.md", "request.timeout.ms=", Map.of("10.0.0.", Machine.SUBNET))));
        Map<String, Object> config = new HashMap<>();
        properties.forEach((key, value) -> config.put(key.toString(), value));
        return config;
    }

    private void startProducer(Map<String, Object> config, IntFunction<String> groupOfPartition) throws IOException {
        KafkaProducer<String, String> producer = new KafkaProducer<>(cluster.clientConfig(config), new StringSerializer(), new StringSerializer());
        producers.add(producer);
        for (int i = 0; i < LoadBean.PARTITIONS; i++) {
            int partition = i;
            String group = groupOfPartition.apply(partition);
            Writer writer = new Writer(group, id -> producer.send(new ProducerRecord<>(Topics.PLAIN, partition, null, id)).get().hasOffset());
            plainWriters.add(writer);
            streams.add(new Stream(group, "partition " + partition, true, writer::writes));
        }
    }

    /** Waits until every stream of every zone has further writes. */
    void awaitProgress() {
        long now = System.currentTimeMillis();
        for (Stream stream : streams) {
            Wait.until("writes of " + stream.group() + ", " + stream.name(), Cluster.TIMEOUT,
                    () -> since(now, stream.writes().call()).size() >= WRITES_AS_PROGRESS);
        }
    }

    /** Waits until the surviving streams have resumed, and returns the figures. */
    String awaitResumption(long lostMs) throws Exception {
        long failoverMs = awaitFirst("the database", lostMs, () -> writesOf(probes));
        Map<String, Long> resumedMs = new TreeMap<>();
        for (Stream stream : surviving()) {
            resumedMs.merge(stream.group(), awaitFirst(stream.group() + ", " + stream.name(), lostMs, stream.writes()), Math::max);
        }
        long longestMs = 0;
        for (Stream stream : surviving()) {
            longestMs = Math.max(longestMs, longestPauseMs(since(lostMs, stream.writes().call())));
        }
        String groups = resumedMs.entrySet().stream().map(group -> "%s %.1f s".formatted(group.getKey(), seconds(group.getValue() - failoverMs)))
                .collect(Collectors.joining("; "));
        return "database %.1f s after the loss; after the database: %s; longest later pause %.1f s".formatted(seconds(failoverMs - lostMs), groups,
                seconds(longestMs));
    }

    private List<Stream> surviving() {
        return streams.stream().filter(Stream::isSurviving).toList();
    }

    private static long awaitFirst(String what, long lostMs, Callable<List<Write>> writes) {
        long firstMs = Wait.forValue("a write of " + what, Cluster.TIMEOUT,
                () -> since(lostMs, writes.call()).stream().map(Write::acknowledgedMs).min(Comparator.naturalOrder()), Optional::isPresent)
                .orElseThrow();
        ZoneCluster.log("Resumed %.1f s after the loss: %s".formatted(seconds(firstMs - lostMs), what));
        return firstMs;
    }

    /** Shows whether a stream that had resumed has stalled again. */
    private static long longestPauseMs(List<Write> writes) {
        long longest = System.currentTimeMillis() - writes.get(writes.size() - 1).acknowledgedMs();
        for (int i = 1; i < writes.size(); i++) {
            longest = Math.max(longest, writes.get(i).acknowledgedMs() - writes.get(i - 1).acknowledgedMs());
        }
        return longest;
    }

    private static List<Write> since(long timeMs, List<Write> writes) {
        return writes.stream().filter(write -> write.beganMs() >= timeMs).toList();
    }

    private static double seconds(long millis) {
        return millis / 1000.0;
    }

    List<String> acknowledgedRecords() {
        return writesOf(plainWriters).stream().map(Write::id).toList();
    }

    /** The writes that a producer has given up. */
    List<Exception> failedRecords() {
        return plainWriters.stream().flatMap(writer -> writer.failures().stream()).toList();
    }

    List<String> acknowledgedProbes() {
        return writesOf(probes).stream().map(Write::id).toList();
    }

    private static List<Write> writesOf(List<Writer> writers) {
        return writers.stream().flatMap(writer -> writer.writes().stream()).toList();
    }

    @Override
    public void close() throws IOException, SQLException {
        plainWriters.forEach(Writer::close);
        probes.forEach(Writer::close);
        producers.forEach(producer -> producer.close(Duration.ZERO));
        for (Connection connection : probeConnections) {
            connection.abort(Runnable::run);
        }
        for (Zone zone : cluster.zones()) {
            zone.server().stopLoad();
        }
    }
}
