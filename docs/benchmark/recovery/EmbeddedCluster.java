import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.BackupStatus;
import org.milena.testing.Wait;

/** Three brokers in this JVM, with real files, a metadata store in memory, and a directory as their bucket. */
final class EmbeddedCluster implements AutoCloseable {

    private final Brokers brokers;
    private final Admin admin;

    /** @param bucket null for a cluster without the backup */
    EmbeddedCluster(Path directory, Path bucket) throws IOException {
        Map<String, String> configs = new HashMap<>(Map.of("milena.segment.cache.bytes", "0", "log.segment.delete.delay.ms", "0"));
        if (bucket != null) {
            configs.put("milena.remote.url", "file:" + Files.createDirectories(bucket));
            configs.put("milena.backup.interval.ms", String.valueOf(Recovery.INTERVAL_MS));
        }
        brokers = new Brokers(directory, id -> configs, new NioDisk());
        admin = Admin.create(brokers.properties());
    }

    String bootstrap() {
        return brokers.properties().getProperty("bootstrap.servers");
    }

    void createTopic(String name, int partitions) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 3))).all().get();
        brokers.awaitLeader(name, 0);
        brokers.awaitInSync();
    }

    void deleteTopic(String name) throws ExecutionException, InterruptedException {
        admin.deleteTopics(List.of(name)).all().get();
    }

    BackupStatus status() {
        return BackupStatus.of(brokers.broker(1).broker().metadata().image());
    }

    /** Waits for a complete point that has everything up to now. */
    BackupStatus.Newest awaitPoint() {
        long nowMs = System.currentTimeMillis();
        return Wait.forValue("a point", () -> status().newest(), newest -> newest.timeMs() > nowMs);
    }

    /** Waits until the last hold has become a complete point, so that nothing is being uploaded. */
    void awaitUploads() {
        Wait.forValue("the end of the uploads", this::status, status -> status.newest().timeMs() >= status.heldMs());
    }

    int bucketCalls() {
        return IntStream.rangeClosed(1, 3).map(id -> brokers.broker(id).bucket().calls()).sum();
    }

    @Override
    public void close() {
        admin.close();
        brokers.close();
    }
}
