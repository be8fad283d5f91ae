package org.milena.broker.backup.restore;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.access.AccessStore;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Circumstances;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.log.Disk;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.metadata.Restore;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.TransactionTopic;

/**
 * The start of a server on restored log directories. The node with the lowest id puts the point's metadata into the empty database, and the others
 * wait for it. The {@link Restore} is written last, and an import that was interrupted before is repeated.
 *
 * @param store opened only if the directories are restored, like the other suppliers
 */
public record RestoreImport(BrokerConfig config, Disk disk, BrokerClock clock, Supplier<MetadataStore> store, Supplier<AccessStore> users,
                            BooleanSupplier isClustered, Supplier<ObjectStore> bucket) {

    private static final Logger LOG = System.getLogger(RestoreImport.class.getName());

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The import that has begun. It belongs to no image. */
    private static final String TYPE = "import";
    private static final String NAME = "import";
    private static final String SOURCE = "source";
    private static final String TOKEN = "token";
    private static final Set<String> TIERING_KEYS = Set.of(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, TopicConfig.REMOTE_LOG_COPY_DISABLE_CONFIG);

    /** @throws BackupException if the directories were restored and {@link #run} has not finished with them */
    public static void ensureImported(Disk disk, BrokerConfig config) {
        config.logDirs().stream().filter(directory -> disk.exists(directory.resolve(RestoreState.NAME))).findAny().ifPresent(directory -> {
            throw new BackupException("The log directory " + directory + " was restored from a recovery point that has not been imported");
        });
    }

    /** Whether a database is that of a restored cluster. This is true before the first topic is imported. */
    public static boolean hasBegun(MetadataStore metadata) {
        return !metadata.loadConfigs(TYPE).isEmpty();
    }

    /** The random number that distinguishes this import from any other of the same point. 0 if the database was rebuilt since. */
    public static long token(MetadataStore metadata) {
        return Long.parseLong(metadata.loadConfigs(TYPE).getOrDefault(NAME, Map.of()).getOrDefault(TOKEN, "0"));
    }

    /** @return the node to wait for, if the import is another's and has not finished */
    public OptionalInt run() {
        RestoreState state = RestoreState.read(disk, config.logDirs()).orElse(null);
        if (state == null) {
            return OptionalInt.empty();
        }
        ensureStartable(state);
        MetadataStore metadata = store.get();
        Map<String, String> begun = metadata.loadConfigs(TYPE).getOrDefault(NAME, Map.of());
        String source = "recovery point " + state.point().id() + " of cluster " + state.clusterId() + " for the nodes " + state.nodes()
                + (state.ready().mode() == Restore.Mode.TAKEN_OVER ? "" : " (" + state.ready().mode().name().toLowerCase(Locale.ROOT) + ")");
        if (begun.isEmpty()) {
            ensureEmpty(metadata);
        } else if (!source.equals(begun.get(SOURCE))) {
            throw new BackupException("This node has " + source + ", but the metadata database has " + begun.get(SOURCE) + ". Restore all nodes "
                    + "with the same --point and --nodes. For a new restore, use an empty database");
        }
        if (Restore.in(metadata).isEmpty()) {
            if (config.nodeId() != state.nodes().first()) {
                return OptionalInt.of(state.nodes().first());
            }
            importPoint(state, metadata, source, begun.isEmpty() ? RANDOM.nextLong() : token(metadata));
        }
        forget();
        return OptionalInt.empty();
    }

    private void ensureStartable(RestoreState state) {
        if (state.ready() == null) {
            throw new BackupException("The log directories are those of a standby or of an unfinished restore. Run milena promote and let the "
                    + "standby finish, or repeat milena restore");
        }
        if (!isClustered.getAsBoolean() && state.nodes().racks().size() > 1) {
            throw new BackupException("The log directories were restored for a cluster of the nodes " + state.nodes() + ", but this broker is "
                    + "standalone. Give it the cluster's database, or empty the directories and restore with --nodes " + config.nodeId());
        }
        if (!state.allowsInsecure()) { // The configs may have been replaced since the restore.
            ConfigDifferences.ensureProtected(state.point().catalog(), config);
        }
        if (state.ready().mode() == Restore.Mode.TAKEN_OVER && !ObjectStoreKeys.isSet(config)) {
            throw new BackupException("The first start after a restore needs the bucket. Set " + ObjectStoreKeys.URL);
        }
    }

    /** Another node's import may have begun since it was looked for. */
    private static void ensureEmpty(MetadataStore metadata) {
        boolean isUsed = metadata.lastIncarnation() > 0 || !metadata.load().topics().isEmpty();
        if (isUsed && !hasBegun(metadata)) {
            throw new BackupException("The log directories were restored from a recovery point, but the metadata database is not empty. "
                    + "Give the restored cluster a new database");
        }
    }

    private void importPoint(RestoreState state, MetadataStore metadata, String source, long token) {
        Restore.Mode mode = state.ready().mode();
        Takeover takeover = mode == Restore.Mode.TAKEN_OVER ? new Takeover(new BackupBucket(bucket.get(), state.clusterId()), state, clock) : null;
        Takeover.Start start = takeover == null ? Takeover.unregistered(state, clock) : takeover.plan(token);
        String clusterId = metadata.clusterId(state.clusterId());
        if (!clusterId.equals(state.clusterId())) {
            throw new BackupException("The metadata database belongs to cluster " + clusterId + ". Give the restored cluster a new database");
        }
        metadata.alterConfigs(TYPE, NAME, Map.of(SOURCE, source, TOKEN, String.valueOf(token)));
        MetadataImage empty = MetadataImages.empty(clusterId);
        if (takeover != null) {
            takeover.start(start);
            takeover.takeRemoteLogs(config).ifPresent(owner -> owner.write(metadata, empty));
        }

        Snapshot point = state.point();
        Catalog catalog = point.catalog();
        Set<Uuid> present = metadata.load().topics().stream().map(TopicRow::id).collect(Collectors.toSet());
        catalog.topics().stream().filter(topic -> !present.contains(topic.id()))
                .forEach(topic -> metadata.createTopic(row(state, topic, start.origin().epochFloor())));
        catalog.resources().entrySet().stream().filter(type -> !type.getKey().equals(Circumstances.TYPE))
                .forEach(type -> type.getValue().forEach((name, entries) -> metadata.alterConfigs(type.getKey(), name, entries)));
        catalog.access().addTo(users.get());
        metadata.allocateProducerIds(start.origin().producerIdFloor(), 1);
        Set<Uuid> coordinatorTopics = Stream.of(OffsetsTopic.NAME, TransactionTopic.NAME).flatMap(name -> catalog.topic(name).stream())
                .map(Catalog.Topic::id).collect(Collectors.toSet());
        new Restore(point.id().toString(), point.header().timeMs(), mode, start.generation(), start.origin().epochFloor(), coordinatorTopics,
                point.outcomes()).write(metadata, empty);
        LOG.log(Level.INFO, "Imported {0}, of {1}: {2,number,#} topics and {3,number,#} users. This cluster is generation {4,number,#}", source,
                Instant.ofEpochMilli(point.header().timeMs()), catalog.topics().size(), catalog.access().users().size(), start.generation());
        if (catalog.topics().stream().anyMatch(topic -> topic.belongsToUsers())) {
            LOG.log(Level.WARNING, "Retention and compaction of the restored topics are held, so the disks fill up until you release them. "
                    + "Do that on the console''s page Backup, or with milena backup release. {0}",
                    String.join(" ", ConfigDifferences.describe(catalog, config)));
        }
    }

    private TopicRow row(RestoreState state, Catalog.Topic topic, int leaderEpoch) {
        Map<String, String> configs = new HashMap<>(topic.configs());
        if (state.ready().mode() == Restore.Mode.WITHOUT_BUCKET) {
            configs.keySet().removeAll(TIERING_KEYS);
        }
        if (topic.belongsToUsers()) {
            configs.put(RetentionKeys.CLEANUP_HELD, "true");
        }
        List<PartitionRow> partitions = topic.partitionIds().map(partition -> {
            List<Integer> replicas = state.nodes().replicas(topic, partition.index());
            return new PartitionRow(partition.index(), -1, leaderEpoch, replicas, replicas, 0);
        }).toList();
        return new TopicRow(topic.id(), topic.name(), topic.isInternal(), topic.configsHeld(), partitions, configs);
    }

    private void forget() {
        try {
            for (Path directory : config.logDirs().stream().filter(each -> disk.exists(each.resolve(RestoreState.NAME))).toList()) {
                for (Path file : StagedPoint.files(disk, directory)) {
                    disk.delete(file);
                }
                disk.delete(directory.resolve(RestoreState.NAME));
                disk.syncDirectory(directory);
            }
        } catch (IOException e) {
            throw new BackupException("The file " + RestoreState.NAME + " cannot be deleted from the log directory: " + e, e);
        }
    }
}
