package org.milena.broker.backup;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.backup.restore.RestoredNode;
import org.milena.broker.backup.restore.Restorer;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/** One machine with a standalone broker and the tools of a restore, whose bucket is a directory. */
final class BackupSite implements AutoCloseable, RestoreContext.Listener {

    final Map<String, String> configs = new HashMap<>();
    final List<String> messages = new CopyOnWriteArrayList<>();
    InMemoryMetadataStore store = new InMemoryMetadataStore();
    FaultyAccessStore users = new FaultyAccessStore();
    /** Runs for each report of progress. */
    Runnable onProgress = () -> { };
    /** Runs instead of a tool's pause. */
    Runnable onSleep = () -> { };
    EmbeddedBroker broker;

    private final Path directory;
    private final Resources resources = new Resources();

    BackupSite(Path directory, Path bucket) throws IOException {
        this.directory = directory;
        configs.putAll(Map.of(ObjectStoreKeys.URL, "file:" + Files.createDirectories(bucket), BackupKeys.INTERVAL_MS, "50",
                "milena.data.dir", directory.toString(), "milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
    }

    /** The sizes and times of the files below a directory, which may be missing. A running upload may rename its temporary file meanwhile. */
    static Map<Path, String> files(Path root) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.put(file, attributes.size() + " " + attributes.lastModifiedTime());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
        return files;
    }

    Path logDir() {
        return BrokerConfig.of(configs).logDirs().get(0);
    }

    BackupSite start() {
        broker = EmbeddedBroker.startWithUsers(directory, store, configs, users);
        return this;
    }

    void stop() {
        if (broker != null) {
            broker.close();
            broker = null;
        }
    }

    BackupStatus status() {
        return BackupStatus.of(broker.broker().metadata().image());
    }

    /** Returns a complete point that has everything up to now. */
    PointId awaitPoint() {
        long nowMs = System.currentTimeMillis();
        long heldMs = Wait.forValue("a hold", this::status, status -> status.heldMs() > nowMs).heldMs(); // It may have begun earlier.
        return PointId.parse(Wait.forValue("a point", this::status, status -> status.newest().timeMs() > heldMs).newest().id());
    }

    Admin admin() {
        return Admin.create(broker.properties());
    }

    void createTopic(String name, int partitions, Map<String, String> topicConfigs) throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(topicConfigs))).all().get();
        }
    }

    KafkaProducer<String, String> producer(String... more) {
        return new KafkaProducer<>(broker.properties(more), new StringSerializer(), new StringSerializer());
    }

    /** Sends each value in a batch of its own, to partition 0. */
    void send(String topic, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = producer("linger.ms", "0")) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, 0, "key", value)).get();
            }
        }
    }

    List<String> committed(String topic) {
        return TopicContents.committed(broker, topic).values();
    }

    RestoreContext context() {
        return new RestoreContext(BrokerConfig.of(configs), new UnsyncedDisk(), BrokerClock.SYSTEM, ms -> onSleep.run(), this);
    }

    PointFinder finder() {
        ObjectStore bucket = new JvmPlatform(Thread::new, BrokerClock.SYSTEM, new UnsyncedDisk())
                .openObjectStore(BrokerConfig.of(configs), resources);
        return PointFinder.open(bucket, null);
    }

    Snapshot restore(Selection selection, boolean isRehearsal) {
        try (RestoredNode node = new RestoredNode(context(), null)) {
            return new Restorer(node, finder()).restore(selection, isRehearsal);
        }
    }

    @Override
    public void message(String text) {
        messages.add(text);
    }

    @Override
    public void progress(long bytes, long totalBytes) {
        onProgress.run();
    }

    @Override
    public void close() {
        stop();
        resources.close();
    }
}
