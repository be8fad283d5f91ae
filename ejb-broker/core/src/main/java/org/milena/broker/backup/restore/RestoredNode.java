package org.milena.broker.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Circumstances;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.Disk;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.metadata.Restore;

/**
 * The log directories of one node, which it takes from one recovery point to another. It locks them as a broker does. After a crash, the next
 * instance goes on where the logs end.
 *
 * <p>Time and size delete no records here: a log's start offset comes from the point. One thread uses it, except for {@link #compact}.
 */
public final class RestoredNode implements AutoCloseable {

    private static final int OPEN_FILES = 512;
    private static final Set<String> IGNORED_FILES = Set.of("lost+found", RestoreState.NAME + ".tmp");

    /** Runs a directory's work on the calling thread. */
    private static final DirectoryExecutor CALLER = new DirectoryExecutor() {
        @Override
        public boolean inContext() {
            return true;
        }

        @Override
        public Executor forPartition(TopicPartition partition) {
            return Runnable::run;
        }
    };

    private final RestoreContext context;
    private final BrokerConfig config;
    private final Disk disk;
    private final Nodes requested;
    /** Both are null while the directories are empty. */
    private RestoreState state;
    private volatile FileLogManager logs;
    private Findings accepted = new Findings();
    private volatile boolean allowsInsecure;

    /**
     * @param nodes null for those of an unfinished restore, or else for the brokers of the point
     * @throws BackupException if the directories have anything but a restore with the same nodes; nothing is changed then
     */
    public RestoredNode(RestoreContext context, Nodes nodes) {
        this.context = context;
        this.config = context.config();
        this.disk = context.disk();
        this.requested = nodes;
        state = RestoreState.read(disk, config.logDirs()).orElse(null);
        if (state == null) {
            config.logDirs().forEach(this::ensureEmpty);
            return;
        }
        if (!state.logDirs().equals(RestoreState.names(config.logDirs())) || nodes != null && !nodes.equals(state.nodes())) {
            throw new BackupException("An earlier restore has used the log directories " + state.logDirs() + " and --nodes " + state.nodes()
                    + ". Use the same, or empty those directories");
        }
        open();
    }

    private void ensureEmpty(Path directory) {
        List<String> names = entries(directory).stream().map(entry -> entry.getFileName().toString()).sorted().limit(3).toList();
        if (!names.isEmpty()) {
            throw new BackupException("The log directory " + directory + " is not empty: it has " + String.join(", ", names)
                    + ". A restore never overwrites records. Move the directory away, or name another one in log.dirs");
        }
    }

    private List<Path> entries(Path directory) {
        try {
            return !disk.exists(directory) ? List.of()
                    : disk.list(directory).stream().filter(entry -> !IGNORED_FILES.contains(entry.getFileName().toString())).toList();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private BackupException failed(IOException cause) {
        return new BackupException("The log directories " + config.logDirs() + " cannot be used: " + cause, cause);
    }

    private void open() {
        FileLogManager opened = FileLogManager.open(new LogManagerOptions(config.logDirs(), config.nodeId(), disk, context.clock(), path -> CALLER,
                Runnable::run, OPEN_FILES, config.intValue("producer.id.expiration.ms"), LogConfigs.of(config, Map.of(), false)));
        logs = opened;
        try {
            ensureOnline();
            opened.joinCluster(state.clusterId());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        opened.compactWith(LogCleaner.factory(() -> new CleanerSettings(32 << 20, 0.9, 512 << 10, Double.MAX_VALUE), context.sleeper()));
    }

    private void ensureOnline() {
        logs.directories().forEach(directory -> directory.failure().ifPresent(failure -> {
            throw new BackupException("The log directory " + directory.path() + " has failed: " + failure);
        }));
    }

    RestoreContext context() {
        return context;
    }

    /** Empty while the directories are. */
    Optional<RestoreState> state() {
        return Optional.ofNullable(state);
    }

    /** The cluster that an earlier command has restored here. */
    public Optional<String> clusterId() {
        return state().map(RestoreState::clusterId);
    }

    /** The nodes that the replicas are placed on; empty before the first point. */
    public Optional<Nodes> nodes() {
        return state().map(RestoreState::nodes);
    }

    /** Whether the logs of some node lack records of the point, because the operator has accepted their loss. */
    public boolean hasGaps() {
        return state != null && state.hasGaps();
    }

    private void save(RestoreState next) {
        try {
            next.write(disk, config.logDirs());
            state = next;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** The operator knows that this node protects the records less than their cluster has. */
    public void allowInsecure() {
        allowsInsecure = true;
    }

    /** Lets the logs lack what a check of the next point has found to be lost. */
    void accept(Findings findings) {
        accepted = findings;
    }

    /** Refuses a point that this node could not serve. Changes nothing. */
    void check(String clusterId, Snapshot point) {
        if (state != null && !state.clusterId().equals(clusterId)) {
            throw new BackupException("The log directories have a restore of cluster " + state.clusterId() + ", not " + clusterId + ". Empty them");
        }
        Nodes nodes = nodesFor(point);
        if (!nodes.racks().containsKey(config.nodeId())) {
            throw new BackupException("This node has node.id " + config.nodeId() + ", but the replicas would be placed on the nodes " + nodes
                    + ". List all nodes of the new cluster with --nodes");
        }
        boolean isTiered = point.catalog().topics().stream().anyMatch(topic -> Reconciliation.appliesTo(topic.configs()))
                || point.copies().values().stream().anyMatch(Copy::hasRemoteRecords);
        if (isTiered && !config.flag(RemoteStorageKeys.SYSTEM_ENABLE)) {
            throw new BackupException("The recovery point has tiered topics. Set " + RemoteStorageKeys.SYSTEM_ENABLE + "=true on this node");
        }
        if (!allowsInsecure) {
            ConfigDifferences.ensureProtected(point.catalog(), config);
        }
    }

    private Nodes nodesFor(Snapshot point) {
        return nodes().orElse(requested != null ? requested : new Nodes(point.catalog().racks()));
    }

    /** Makes the logs those of a point, durably. */
    void reach(String clusterId, Snapshot point, RecordSource source) {
        check(clusterId, point);
        if (state == null) {
            save(new RestoreState(clusterId, nodesFor(point), RestoreState.names(config.logDirs()), RestoreState.Phase.FILLING, point, 1, null,
                    false, allowsInsecure));
            open();
        }
        if (state.hasGaps() && (accepted.losses.isEmpty() || !state.point().id().equals(point.id()))) {
            throw new BackupException("An earlier restore with --partial has left gaps in the log directories " + config.logDirs()
                    + ". Repeat that command, or empty them");
        }
        Map<PartitionId, Catalog.Topic> replicas = state.replicasOf(config.nodeId(), point);
        deleteOtherCopies(point, replicas);
        if (!state.hasWholeLogs()) {
            checkpoint(); // What a killed process has appended counts from here on, so a power cut must not take it.
        }
        long fromNumber = fromNumber(point, replicas);
        boolean lacksNothing = state.isAt(point.id()) && fromNumber > point.id().number();
        if (!lacksNothing) {
            save(state.with(state.phase() == RestoreState.Phase.FILLING ? state.phase() : RestoreState.Phase.MOVING, point, fromNumber));
        }
        if (!accepted.losses.isEmpty()) {
            save(state.withGaps());
        }
        fill(point, replicas, fromNumber, source);
        save(state.with(RestoreState.Phase.REACHED, point, 0));
    }

    private void fill(Snapshot point, Map<PartitionId, Catalog.Topic> replicas, long fromNumber, RecordSource source) {
        Map<PartitionId, PartitionLog> opened = openLogs(point, replicas);
        Map<PartitionId, Long> fromOffsets = new LinkedHashMap<>();
        opened.forEach((partition, log) -> fromOffsets.put(partition, log.logEndOffset()));
        LogFiller filler = new LogFiller(point, opened, this::checkpoint, accepted, context.listener());
        source.read(point, fromOffsets, fromNumber, filler);
        filler.finish();
        opened.forEach((partition, log) -> log.updateConfig(replicas.get(partition).configsHeld() ? log.config().asHeld() : log.config()));
        checkpoint();
    }

    private void deleteOtherCopies(Snapshot point, Map<PartitionId, Catalog.Topic> replicas) {
        for (PartitionLog log : List.copyOf(logs.logs())) {
            PartitionId partition = new PartitionId(log.topicId(), log.topicPartition().partition());
            if (!replicas.containsKey(partition) || !leadsTo(point, partition, log)) {
                delete(log.topicPartition(), log.topicId());
            }
        }
        replicas.forEach((partition, topic) -> {
            if (logs.failure(nameOf(partition, topic)).isPresent()) {
                delete(nameOf(partition, topic), topic.id());
            }
        });
    }

    private boolean leadsTo(Snapshot point, PartitionId partition, PartitionLog log) {
        Snapshot before = state.point();
        boolean isTwin = state.hasWholeLogs() && point.id().equals(before.header().twin());
        boolean isLater = point.id().chain().equals(before.id().chain()) && point.id().number() >= before.id().number();
        boolean isSameCopy = isTwin || isLater && before.copy(partition).since() == point.copy(partition).since();
        boolean hasLostItsEnd = state.hasWholeLogs() && log.logEndOffset() < before.copy(partition).endOffset();
        // A stop without the bucket, even an interrupted one, gives up the remote records.
        boolean hasLostItsStart = log.logStartOffset() > point.copy(partition).logStartOffset();
        return isSameCopy && !hasLostItsEnd && !hasLostItsStart;
    }

    private void delete(TopicPartition partition, Uuid topicId) {
        if (state.phase() == RestoreState.Phase.REACHED) {
            save(state.with(RestoreState.Phase.LEAVING, state.point(), 0));
        }
        logs.delete(partition, topicId);
    }

    private static TopicPartition nameOf(PartitionId partition, Catalog.Topic topic) {
        return new TopicPartition(topic.name(), partition.index());
    }

    private long fromNumber(Snapshot point, Map<PartitionId, Catalog.Topic> replicas) {
        long ofKeptLogs = state.hasWholeLogs() ? state.point().id().number() + 1 : state.fromNumber();
        long first = point.id().number() + 1;
        for (Map.Entry<PartitionId, Catalog.Topic> replica : replicas.entrySet()) {
            Copy copy = point.copy(replica.getKey());
            Optional<PartitionLog> log = logs.log(nameOf(replica.getKey(), replica.getValue()));
            if (Math.max(copy.firstOffset(), log.map(PartitionLog::logEndOffset).orElse(0L)) < copy.endOffset()) {
                boolean isKept = log.isPresent() && point.id().chain().equals(state.point().id().chain());
                first = Math.min(first, isKept ? Math.max(copy.since(), ofKeptLogs) : copy.since());
            }
        }
        return first;
    }

    private Map<PartitionId, PartitionLog> openLogs(Snapshot point, Map<PartitionId, Catalog.Topic> replicas) {
        BrokerConfig defaults = config.with(point.catalog().brokerConfigs(), Map.of());
        Map<Uuid, LogConfig> configs = new HashMap<>();
        Map<PartitionId, PartitionLog> opened = new LinkedHashMap<>();
        replicas.forEach((partition, topic) -> opened.put(partition, logs.getOrCreate(nameOf(partition, topic), topic.id(),
                configs.computeIfAbsent(topic.id(), id -> logConfig(defaults, point.catalog().circumstances(), topic)), true)));
        return opened;
    }

    /** No topic may be compacted because that is this node's default. */
    private static LogConfig logConfig(BrokerConfig defaults, Circumstances original, Catalog.Topic topic) {
        return LogConfigs.of(defaults, topic.configsHeld() ? Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE)
                : original.effective(topic.configs()), false);
    }

    private void checkpoint() {
        long nowMs = context.clock().millis();
        for (PartitionLog log : logs.logs()) {
            log.expireProducers(nowMs);
            if (log.recoveryPoint() < log.logEndOffset()) {
                log.flush();
            }
        }
        for (LogDirectory directory : logs.directories()) {
            logs.checkpoint(directory);
            logs.keepSpace(directory, false);
        }
        ensureOnline();
    }

    /** Compacts the logs that are due, and returns whether there was one. Any thread may call it, but only one at a time. */
    public boolean compact() throws InterruptedException {
        FileLogManager open = logs;
        boolean hasCompacted = false;
        for (LogDirectory directory : open == null ? List.<LogDirectory>of() : open.directories()) {
            hasCompacted |= open.cleanOnce(directory);
        }
        return hasCompacted;
    }

    /** Lets the server start on the point that has been reached. Without the bucket, tiered logs begin after their remote records. */
    void finish(RestoreState.Ready ready) {
        Snapshot point = state.point();
        check(state.clusterId(), point);
        fill(point, state.replicasOf(config.nodeId(), point), 0, (target, fromOffsets, fromNumber, sink) -> { }); // Checks the logs once more.
        if (ready.mode() == Restore.Mode.WITHOUT_BUCKET) {
            logs.logs().forEach(log -> {
                Copy copy = point.copy(new PartitionId(log.topicId(), log.topicPartition().partition()));
                if (copy.hasRemoteRecords()) {
                    RemoteTier.of(log).orElseThrow().advanceLogStart(copy.remote().endOffset());
                }
            });
            checkpoint();
        }
        save(state.with(ready, allowsInsecure));
    }

    /** Leaves the directories empty again, unless they have had a whole point. */
    void abandon() {
        if (state == null || state.phase() != RestoreState.Phase.FILLING) {
            return;
        }
        List.copyOf(logs.logs()).forEach(log -> logs.delete(log.topicPartition(), log.topicId())); // A crash must leave no half of a log.
        close();
        Path marker = config.logDirs().get(0).resolve(RestoreState.NAME);
        try {
            for (Path entry : config.logDirs().stream().flatMap(directory -> entries(directory).stream()).toList()) {
                if (!entry.equals(marker)) {
                    disk.deleteRecursively(entry);
                }
            }
            disk.delete(marker);
            state = null;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void close() {
        FileLogManager open = logs;
        logs = null;
        if (open != null) {
            open.close();
        }
    }
}
