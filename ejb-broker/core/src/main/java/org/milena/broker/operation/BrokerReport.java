package org.milena.broker.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.HealthWarning.Code;
import org.milena.broker.api.LogManagement.Directory;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.controller.config.UnknownSettings;
import org.milena.broker.controller.recovery.LostPartitions;
import org.milena.broker.health.BackupHealth;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.health.UnwritablePartition;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.TieredHistory;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SingleReplicaTopics;
import org.milena.broker.resource.DiskSpaceGuard;

/**
 * What health and console say of the broker: the beans pass it on. It answers from memory: no disk that stalls keeps an
 * operator from seeing what is wrong.
 */
public final class BrokerReport {

    private static final String LOGS = CheckNames.LOGS;
    private static final String DISK_SPACE = CheckNames.DISK_SPACE;
    private static final String TOPICS = CheckNames.TOPICS;
    private static final String THREADS = CheckNames.THREADS;

    private final MetadataCache metadata;
    private final LogManager logs;
    private final DiskSpaceGuard diskSpace;
    private final IntSupplier connections;
    private final Pulse pulse;
    private final List<BrokerImage> self;
    private final ClusterHealth cluster;
    private final Supplier<TieredStorageAlerts> tiered;
    private final Supplier<BackupReport> backup;
    private final Supplier<Check> transactions;

    /**
     * @param connections how many clients are connected
     * @param self        this broker, which its cluster may not know yet; empty before it listens
     */
    public BrokerReport(MetadataCache metadata, LogManager logs, DiskSpaceGuard diskSpace, IntSupplier connections, Pulse pulse,
            List<BrokerImage> self, ClusterHealth cluster, Supplier<TieredStorageAlerts> tiered, Supplier<BackupReport> backup,
            Supplier<Check> transactions) {
        this.transactions = transactions;
        this.backup = backup;
        this.tiered = tiered;
        this.cluster = cluster;
        this.metadata = metadata;
        this.logs = logs;
        this.diskSpace = diskSpace;
        this.connections = connections;
        this.pulse = pulse;
        this.self = self;
    }

    /** Adds the broker's checks; once it listens. */
    public void register(BrokerStatus status) {
        status.addReadiness(LOGS, this::logDirectories);
        status.addReadiness(DISK_SPACE, this::diskSpace);
        status.addReadiness(TOPICS, this::topics);
        status.addReadiness(CheckNames.TRANSACTIONS, transactions);
        cluster.register(status);
        if (backup.get().isEnabled()) {
            status.addReadiness(CheckNames.BACKUP, () -> BackupHealth.check(backup.get()));
        }
        status.addLiveness(THREADS, pulse::check);
    }

    /** Before the broker is closed. */
    public void unregister(BrokerStatus status) {
        List.of(LOGS, DISK_SPACE, TOPICS, CheckNames.TRANSACTIONS, ClusterHealth.CHECK, CheckNames.BACKUP, THREADS).forEach(status::removeChecks);
    }

    private Check logDirectories() {
        List<String> failures = logs.directories().stream().flatMap(d -> d.failure().stream()).toList();
        if (!failures.isEmpty()) {
            return Check.down(String.join("; ", failures));
        }
        List<TopicPartition> lost = LostPartitions.in(metadata.image(), logs, cluster::isOnlyReplica);
        return lost.isEmpty() ? Check.up(Map.of("directories", String.valueOf(logs.directories().size())))
                : Check.down("No log directory holds " + lost + ": " + LostPartitions.ADVICE);
    }

    private Check diskSpace() {
        List<String> refusals = diskSpace.refusals();
        return refusals.isEmpty() ? Check.up(Map.of()) : Check.down(String.join("; ", refusals));
    }

    /** Held topics, those with one replica and problems of tiered storage leave the broker ready; an operator must see them all the same. */
    private Check topics() {
        Map<String, String> details = new TreeMap<>();
        List<HealthWarning> warnings = new ArrayList<>();
        String held = metadata.image().topicsByName().values().stream().filter(TopicImage::configsHeld).map(TopicImage::name).sorted()
                .collect(Collectors.joining(", "));
        if (!held.isEmpty()) {
            details.put("settings unknown, so nothing is deleted from", held);
            details.put("until these are set for each of them", UnknownSettings.WANTED);
            warnings.add(new HealthWarning(Code.UNKNOWN_TOPIC_CONFIGS, held));
        }
        if (metadata.image().topic(TieredHistory.METADATA_TOPIC) != null) {
            details.put("remote records are missing", TieredHistory.WARNING);
            warnings.add(new HealthWarning(Code.REMOTE_RECORDS_MISSING, TieredHistory.METADATA_TOPIC));
        }
        List<String> single = SingleReplicaTopics.userTopics(metadata.image());
        if (!single.isEmpty()) {
            details.put("replication factor 1, so one disk failure loses their records", SingleReplicaTopics.summarize(single) + ". "
                    + SingleReplicaTopics.ADVICE);
            warnings.add(new HealthWarning(Code.SINGLE_REPLICA, SingleReplicaTopics.summarize(single)));
        }
        List<String> own = SingleReplicaTopics.internalTopics(metadata.image());
        if (!own.isEmpty()) {
            details.put("internal topics on one broker until they are replicated", String.join(", ", own));
            warnings.add(new HealthWarning(Code.INTERNAL_SINGLE_REPLICA, String.join(", ", own)));
        }
        String problems = tiered.get().summary();
        if (!problems.isEmpty()) {
            details.put("tiered storage has problems", problems + ". The console and the log name the cause");
            warnings.add(new HealthWarning(Code.TIERED_STORAGE, problems));
        }
        return new Check(true, details, List.copyOf(warnings));
    }

    public List<Directory> directories() {
        return logs.directories().stream().map(directory -> {
            List<PartitionLog> here = logs.logs().stream().filter(log -> log.directory() == directory).toList();
            return new Directory(directory.path(), here.size(), here.stream().mapToLong(PartitionLog::size).sum(), directory.failure().orElse(null));
        }).toList();
    }

    /** The {@code host:port} of this broker's first listener on each broker that has it, this broker first. */
    public List<String> advertised() {
        return brokers().limit(1).flatMap(first -> addresses(first.addresses().get(0).listener()).stream())
                .map(address -> Utils.formatAddress(address.host(), address.port())).toList();
    }

    /** The advertised address of each broker that has this listener; this broker's comes first. */
    public List<Address> addresses(String listener) {
        return brokers().flatMap(broker -> broker.addresses().stream()).filter(address -> address.listener().equals(listener)).toList();
    }

    private Stream<BrokerImage> brokers() {
        Stream<BrokerImage> others = metadata.image().brokers().stream().filter(broker -> self.stream().noneMatch(me -> me.id() == broker.id()));
        return Stream.concat(self.stream(), others);
    }

    /** Why heartbeats do not reach the metadata database; empty while they do, and on a standalone broker, which sends none. */
    public Optional<String> heartbeatFailure() {
        return cluster.heartbeatFailure();
    }

    /** See {@link ClusterHealth#standby}. */
    public SynchronousStandby standby() {
        return cluster.standby();
    }

    /** See {@link ClusterHealth#unwritable}. */
    public List<UnwritablePartition> unwritable() {
        return cluster.unwritable();
    }

    public int connections() {
        return connections.getAsInt();
    }

    public String clusterId() {
        return metadata.image().clusterId();
    }
}
