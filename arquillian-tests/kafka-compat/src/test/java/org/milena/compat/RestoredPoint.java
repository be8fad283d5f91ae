package org.milena.compat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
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
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.platform.Resources;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.KafkaPeer;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/** A recovery point of a broker under {@link BookingLoad}, and its restores for Milena and Apache Kafka. Neither compacts them any further. */
final class RestoredPoint implements RestoreContext.Listener {

    private static final Map<String, String> COORDINATORS = Map.of("offsets.topic.num.partitions", "2", "transaction.state.log.num.partitions", "2");

    private final Path directory;
    private final PointId id;

    RestoredPoint(Path directory) throws Exception {
        this.directory = directory;
        Files.createDirectories(directory.resolve("bucket"));
        Path data = directory.resolve("original");
        try (EmbeddedBroker broker = EmbeddedBroker.start(data, new InMemoryMetadataStore(), configs(data.resolve("logs")))) {
            broker.delayMarkers(2);
            try (Admin admin = Admin.create(broker.properties())) {
                admin.createTopics(List.of(new NewTopic(BookingLoad.BOOKINGS, BookingLoad.PARTITIONS, (short) 1),
                        new NewTopic(BookingLoad.BALANCES, 1, (short) 1)
                                .configs(Map.of("cleanup.policy", "compact", "segment.ms", "50", "min.cleanable.dirty.ratio", "0.01")))).all().get();
            }
            try (BookingLoad load = new BookingLoad(broker)) {
                load.awaitProgress();
                load.leaveOneOpen();
                load.awaitProgress();
                long heldMs = status(broker).heldMs();
                long nextHeldMs = Wait.forValue("a hold", () -> status(broker).heldMs(), ms -> ms > heldMs);
                id = PointId.parse(Wait.forValue("a point", () -> status(broker).newest(), newest -> newest.timeMs() > nextHeldMs).id());
            }
        }
    }

    private static BackupStatus status(EmbeddedBroker broker) {
        return BackupStatus.of(broker.broker().metadata().image());
    }

    private Map<String, String> configs(Path logs) {
        Map<String, String> configs = new HashMap<>(COORDINATORS);
        configs.putAll(Map.of("node.id", "1", "log.dirs", logs.toString(), ObjectStoreKeys.URL, "file:" + directory.resolve("bucket"),
                BackupKeys.INTERVAL_MS, "50", "milena.segment.cache.bytes", "0", "log.cleaner.threads", "0"));
        return configs;
    }

    EmbeddedBroker startMilena() throws InterruptedException {
        Path data = directory.resolve("milena");
        restore(data.resolve("logs"));
        return EmbeddedBroker.start(data, new InMemoryMetadataStore(), configs(data.resolve("logs")));
    }

    /** Kafka gets the log directory as the restore has left it, and a directory for its metadata. */
    void start(KafkaPeer kafka) throws IOException, InterruptedException, URISyntaxException {
        Restored restored = restore(kafka.logDirectory());
        Path metadata = kafka.logDirectory().resolveSibling("metadata");
        List<String> arguments = new ArrayList<>(List.of(metadata.toString(), restored.clusterId,
                String.valueOf(restored.point.header().maxEpoch() + 1)));
        restored.point.catalog().topics().forEach(topic -> arguments.add(topic.name() + ":" + topic.id() + ":" + topic.partitions()));
        Path program = Path.of(RestoredPoint.class.getResource("/restore/FormatForRestore.java").toURI());
        try (ExternalProcess format = Jvm.start(Jvm.kafkaClassPath("tools"), program.toString(), arguments)) {
            format.awaitSuccess(ExternalProcess.PATIENCE);
        }
        kafka.configure(COORDINATORS).configure(Map.of("metadata.log.dir", metadata.toString(), "log.cleaner.enable", "false")).start();
    }

    private record Restored(String clusterId, Snapshot point) {
    }

    private Restored restore(Path logs) throws InterruptedException {
        BrokerConfig config = BrokerConfig.of(configs(logs));
        UnsyncedDisk disk = new UnsyncedDisk();
        try (Resources resources = new Resources();
             RestoredNode node = new RestoredNode(new RestoreContext(config, disk, BrokerClock.SYSTEM, ms -> { }, this), null)) {
            PointFinder finder = PointFinder.open(new JvmPlatform(Thread::new, BrokerClock.SYSTEM, disk).openObjectStore(config, resources), null);
            Snapshot point = new Restorer(node, finder).restore(Selection.of(id), false);
            node.compact();
            return new Restored(finder.bucket().clusterId(), point);
        }
    }

    @Override
    public void message(String text) {
        System.out.println(text);
    }

    @Override
    public void progress(long bytes, long totalBytes) {
        // The point is small.
    }
}
