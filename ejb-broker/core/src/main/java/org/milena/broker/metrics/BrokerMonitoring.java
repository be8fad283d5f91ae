package org.milena.broker.metrics;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Machine;
import org.milena.broker.api.Monitoring.RequestTimes;
import org.milena.broker.api.Monitoring.Totals;
import org.milena.broker.api.Monitoring.Traffic;
import org.milena.broker.log.Disk;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.SingleReplicaTopics;
import org.milena.broker.metadata.UnderusedBrokers;
import org.milena.broker.network.DirectMemory;
import org.milena.broker.network.Server;
import org.milena.broker.remote.RemoteCounters;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.resource.DiskSpaceGuard;
import org.milena.broker.resource.JavaProcess;
import org.milena.broker.time.BrokerClock;

/** Provides this broker's metrics for the console. Thread-safe. */
public final class BrokerMonitoring implements Monitoring {

    private static final long TOTALS_CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The broker components that the metrics are read from.
     *
     * @param listenerChanges returns a number that changes when a message listener of a consumer group is added, removed or changes its state
     * @param cordonedDirs    returns this broker's cordoned log directories
     */
    public record Parts(MetadataCache metadata, LogManager logs, ReplicaManager replicas, DiskSpaceGuard space, DescriptorBudget descriptors,
                        RecentRequestTimes requests, Server server, Supplier<List<Certificate>> certificates, LongSupplier listenerChanges,
                        Supplier<Set<Path>> cordonedDirs, RemoteCounters remote, Supplier<BackupReport> backup) {
    }

    private final Parts parts;
    private final BrokerClock clock;
    private final TrafficHistory history;
    private final DiskUsage disks;
    private long minuteStartNanos;
    private Totals totals;
    private long totalsNanos;

    public BrokerMonitoring(Parts parts, BrokerClock clock) {
        this.parts = parts;
        this.clock = clock;
        this.history = new TrafficHistory(parts.replicas::totalTraffic, JavaProcess::cpuNanos, () -> JavaProcess.heap().getUsed(), clock);
        this.disks = new DiskUsage(parts.logs, parts.space);
        this.minuteStartNanos = clock.nanoTime();
    }

    /**
     * Samples the traffic when a sample is due. Once a minute, also advances the request latency window and refreshes the disk capacities. Must be
     * called about once a second, always by the same thread.
     */
    public void tick() {
        history.tick();
        if (clock.nanoTime() - minuteStartNanos >= MINUTE_NANOS) {
            minuteStartNanos = clock.nanoTime();
            parts.requests.nextMinute();
            disks.refreshCapacities();
        }
    }

    /**
     * Returns a hash of the state that the console shows, so that a page can tell when to refresh. Groups and transactions are covered by the log
     * offsets, because their changes append to a log.
     */
    @Override
    public long changes() {
        long offsetsHash = 0;
        for (Partition partition : parts.replicas.partitions()) {
            offsetsHash += partition.log().logEndOffset() + partition.log().logStartOffset() * 31 + partition.highWatermark() * 17
                    + partition.log().localStartOffset() * 13;
        }
        long backupAgeMinutes = TimeUnit.MILLISECONDS.toMinutes(backup().ageMs()); // A backup that stands still changes nothing else.
        return Objects.hash(offsetsHash, parts.metadata.image().version(), history.trafficHash(), parts.server.connectionsSoFar(),
                parts.server.connectionCount(), parts.space.states().stream().map(DiskSpaceGuard.State::clientsMayWrite).toList(),
                parts.listenerChanges.getAsLong(), parts.logs.futureLogs().size(), parts.remote.get(RemoteCounters.Event.COPY_BYTES),
                backupAgeMinutes);
    }

    @Override
    public Traffic traffic() {
        return history.traffic();
    }

    @Override
    public synchronized Totals totals() {
        long now = clock.nanoTime();
        if (totals == null || now - totalsNanos > TOTALS_CACHE_NANOS) {
            totals = computeTotals(parts.metadata.image(), disks.disks(parts.cordonedDirs.get()));
            totalsNanos = now;
        }
        return totals;
    }

    @Override
    public List<String> singleCopies() {
        return SingleReplicaTopics.userTopics(parts.metadata.image());
    }

    @Override
    public List<Integer> underusedBrokers() {
        return UnderusedBrokers.find(parts.metadata.image());
    }

    @Override
    public BackupReport backup() {
        return parts.backup.get();
    }

    @Override
    public List<Certificate> certificates() {
        return parts.certificates.get();
    }

    private Totals computeTotals(MetadataImage image, List<Disk> diskStates) {
        int topics = 0;
        int partitions = 0;
        int offline = 0;
        int singleReplicaTopics = 0;
        for (TopicImage topic : image.topicsByName().values()) {
            for (PartitionImage partition : topic.partitions()) {
                offline += isOffline(topic, partition) ? 1 : 0;
            }
            if (!topic.internal()) {
                topics++;
                partitions += topic.partitions().size();
                singleReplicaTopics += topic.partitions().stream().anyMatch(partition -> partition.replicas().size() < 2) ? 1 : 0;
            }
        }
        return new Totals(topics, partitions, offline, singleReplicaTopics, image.brokers().size(),
                diskStates.stream().mapToLong(Disk::bytes).sum(), diskStates);
    }

    /**
     * Whether the partition has no leader, or this broker leads it and its replica is offline. The second check is needed because after a log
     * directory fails, its partitions lose their leader only in the next metadata image.
     */
    private boolean isOffline(TopicImage topic, PartitionImage partition) {
        Partition localLeader = parts.replicas.led(topic.name(), partition.index()); // null unless this broker is the leader
        return partition.leader() < 0 || localLeader != null && !localLeader.online();
    }

    @Override
    public List<RequestTimes> requests() {
        return parts.requests.list();
    }

    @Override
    public Clients clients() {
        return ClientSummaries.summarize(parts.server.clients());
    }

    @Override
    public Machine machine() {
        RuntimeMXBean vm = ManagementFactory.getRuntimeMXBean();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        var system = ManagementFactory.getOperatingSystemMXBean();
        MemoryUsage heap = JavaProcess.heap();
        String version = Monitoring.class.getPackage().getImplementationVersion();
        return new Machine(Instant.ofEpochMilli(vm.getStartTime()), version == null ? "" : version,
                System.getProperty("java.runtime.version") + " (" + vm.getVmName() + ")", system.getName() + " " + system.getVersion(),
                system.getAvailableProcessors(), system.getSystemLoadAverage(), heap.getUsed(), heap.getMax(), DirectMemory.used(),
                DirectMemory.max(), threads.getThreadCount(), threads.getPeakThreadCount(),
                parts.descriptors.limit() > 0 ? parts.descriptors.open() : -1, parts.descriptors.limit());
    }
}
