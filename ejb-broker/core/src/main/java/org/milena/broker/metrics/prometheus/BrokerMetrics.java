package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.MetricsService;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.group.listener.ListenerRegistry;
import org.milena.broker.handler.transaction.BranchListener;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.PendingCommitReports;
import org.milena.broker.log.LogAppendInfo;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metrics.FlushListener;
import org.milena.broker.metrics.GroupSource;
import org.milena.broker.metrics.IdleRatio;
import org.milena.broker.metrics.RecentRequestTimes;
import org.milena.broker.network.Authentication;
import org.milena.broker.network.ConnectedClient;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.RequestListener;
import org.milena.broker.network.Server;
import org.milena.broker.network.tls.TlsListeners;
import org.milena.broker.quota.QuotaManager;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicCounters;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.resource.DiskSpaceGuard;
import org.milena.broker.share.SharePartitionStatistics;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.ClusterClock;

/**
 * The broker's metrics, under the names that the usual rules of Prometheus' JMX exporter give to Apache Kafka's.
 *
 * <p>Made first, handed as a listener to whoever counts, and told by the {@code observe} methods of each part as it comes up. What
 * counts does so in place; everything else is asked for at the scrape. One registry of its own: nothing outlives the deployment.
 *
 * <p>Thread-safe.
 */
public final class BrokerMetrics implements RequestListener, TopicMetrics, FlushListener, BranchListener, MetricsService {

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final TextFormats formats = new TextFormats();
    private final RequestMetrics requests = new RequestMetrics();
    private final TopicTraffic traffic = new TopicTraffic();
    private final BranchMetrics branches = new BranchMetrics();
    private final LatencyHistogram flushes = new LatencyHistogram();
    private final RecentRequestTimes latest = new RecentRequestTimes();
    private final IntSupplier maxPartitionSeries;

    /**
     * @param maxPartitionSeries {@code milena.metrics.partitions}: with more partitions than this (for group lag: more committed
     *                           offsets) the series by partition are left out
     */
    public BrokerMetrics(IntSupplier maxPartitionSeries) {
        this.maxPartitionSeries = maxPartitionSeries;
        registry.register(requests);
        registry.register(traffic);
        registry.register(branches);
        registry.register(new ProcessMetrics());
        registry.register((MultiCollector) this::collectFlushes);
    }

    private MetricSnapshots collectFlushes() {
        return MetricSnapshots.of(HistogramSnapshot.builder().name("kafka_log_logflushstats_logflushrateandtimems")
                .help("Milliseconds of an fsync of a file in a log directory").dataPoint(flushes.snapshot()).build());
    }

    // ---- what is asked at the scrape

    public void observe(int brokerId, ReplicaManager replicas, LogManager logs, MetadataCache metadata) {
        traffic.observe(replicas::traffic);
        registry.register(new PartitionMetrics(brokerId, replicas, logs, metadata, maxPartitionSeries));
        IsrChangeMetrics isrChanges = new IsrChangeMetrics(brokerId);
        metadata.addListener(isrChanges);
        registry.register(isrChanges);
    }

    /** @param fetchedBytes the bytes that this broker's followers have fetched */
    public void observeCluster(int brokerId, ReplicaManager replicas, Supplier<List<MemberStatus>> members, ClusterHealth health,
                               LongSupplier fetchedBytes) {
        registry.register(new ClusterMetrics(brokerId, replicas, members, health, fetchedBytes, maxPartitionSeries));
    }

    /** @param encryption by the id of the other broker */
    public void observeLinks(Supplier<Map<Integer, Boolean>> encryption) {
        registry.register((MultiCollector) () -> {
            Snapshots out = new Snapshots();
            encryption.get().forEach((broker, encrypted) -> out.gauge("milena_inter_broker_link_encrypted",
                    "1 if this broker's connections to the other broker use TLS", encrypted ? 1 : 0, "peer", String.valueOf(broker)));
            return out.build();
        });
    }

    /** Control loops stand for Kafka's network threads, data loops for its request handlers. Call it once the log directories are open. */
    public void observe(EventLoops loops, BrokerClock clock) {
        gauge("kafka_network_socketserver_networkprocessoravgidle_percent", "Share of time, 0 to 1, in which the network threads used no CPU",
                IdleRatio.of(loops.controlLoops().size(), loops::controlThreads, clock));
        gauge("kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent", "Share of time, 0 to 1, in which the I/O threads used no CPU",
                IdleRatio.of(loops.dataLoopCount(), loops::dataThreads, clock));
    }

    /** @param listeners their names */
    public void observe(Server server, List<String> listeners) {
        registry.register((MultiCollector) () -> {
            Snapshots out = new Snapshots();
            List<ConnectedClient> clients = server.clients();
            listeners.forEach(name -> out.gauge("kafka_server_socket_server_metrics_connection_count", "Open connections of the listener",
                    clients.stream().filter(client -> name.equals(client.listener())).count(), "listener", name));
            return out.build();
        });
    }

    public void observe(TlsListeners tls) {
        registry.register(new TlsMetrics(tls));
    }

    public void observe(Authentication authentication, TlsListeners tls) {
        registry.register(new AuthenticationMetrics(authentication, tls));
    }

    public void observe(SegmentCache cache) {
        registry.register(new CacheMetrics(cache));
    }

    public void observe(RemoteLogManager remoteLogs, BrokerClock clock) {
        registry.register(new TieredStorageMetrics(remoteLogs, clock));
    }

    public void observeBackup(Supplier<BackupReport> reports, BrokerClock clock) {
        registry.register(new BackupMetrics(reports, clock));
    }

    public void observe(QuotaManager quotas) {
        registry.register(new QuotaMetrics(quotas));
    }

    public void observe(GroupSource groups) {
        registry.register(new GroupMetrics(groups, maxPartitionSeries));
    }

    /** @param refusedBatches by topic */
    public void observeRetention(Supplier<RetentionStatus> status, Supplier<Map<String, Long>> refusedBatches, BrokerClock clock) {
        registry.register(new RetentionMetrics(status, refusedBatches, clock));
    }

    public void observe(ListenerRegistry listeners) {
        registry.register(new ListenerMetrics(listeners));
    }

    public void observe(PendingCommitReports reports, BrokerClock clock) {
        registry.register(new PendingCommitMetrics(reports, clock));
    }

    /** @param partitions the share-partitions that this broker has loaded; must not block */
    public void observeShares(Supplier<List<SharePartitionStatistics>> partitions, IntSupplier sessions) {
        registry.register(new ShareGroupMetrics(partitions, sessions, maxPartitionSeries));
    }

    /** The numbers are those of the last samples: a scrape never touches a disk that may hang. */
    public void observe(DiskSpaceGuard space) {
        registry.register((MultiCollector) () -> {
            Snapshots out = new Snapshots();
            space.states().forEach(s -> {
                if (s.usableBytes() >= 0) {
                    out.gauge("milena_log_directory_usable_bytes", "Free bytes of the log directory's file system", s.usableBytes(), "directory", s.path().toString());
                }
                out.gauge("milena_log_directory_writable", "1 while clients may produce to the directory", s.clientsMayWrite() ? 1 : 0, "directory", s.path().toString());
            });
            return out.build();
        });
    }

    public void observeDamage(List<LogDirectory> directories, ClusterClock clock) {
        registry.register(new DamageMetrics(directories, clock));
    }

    public void observe(Monitoring monitoring) {
        registry.register((MultiCollector) () -> {
            Snapshots out = new Snapshots();
            monitoring.totals().disks().stream().filter(disk -> disk.totalBytes() >= 0).forEach(disk -> out.gauge(
                    "milena_log_directory_total_bytes", "Size of the log directory's file system", disk.totalBytes(), "directory", disk.path()));
            return out.build();
        });
    }

    public void observe(DescriptorBudget descriptors) {
        registry.register((MultiCollector) () -> {
            Snapshots out = new Snapshots();
            if (descriptors.limit() > 0) {
                out.gauge("process_open_fds", "Open file descriptors of the process, at the last sample", descriptors.open());
                out.gauge("process_max_fds", "Limit of open file descriptors", descriptors.limit());
            }
            out.gauge("milena_log_files_budget", "Segment and index files that may be open at a time", descriptors.logFiles());
            return out.build();
        });
    }

    /** Registers a gauge of somebody else's; {@code value} is asked for at the scrape and must not block. */
    public void gauge(String name, String help, DoubleSupplier value) {
        registry.register((MultiCollector) () -> new Snapshots().gauge(name, help, value.getAsDouble()).build());
    }

    /** The same for a counter; its name is given without {@code _total}. */
    public void counter(String name, String help, LongSupplier value) {
        registry.register((MultiCollector) () -> new Snapshots().counter(name, help, value.getAsLong()).build());
    }

    @Override
    public String contentType(String acceptHeader) {
        return formats.negotiate(acceptHeader).getContentType();
    }

    @Override
    public void scrape(OutputStream out, String acceptHeader) throws IOException {
        formats.negotiate(acceptHeader).write(out, registry.scrape());
    }

    // ---- what is counted in place

    @Override
    public void connectionOpened() {
        requests.connectionOpened();
    }

    @Override
    public void connectionClosed() {
        requests.connectionClosed();
    }

    @Override
    public void connectionRejected(String reason) {
        requests.connectionRejected(reason);
    }

    @Override
    public void requestCompleted(ApiKeys key, short version, long nanos, int requestBytes, long responseBytes) {
        requests.requestCompleted(key, version, nanos, requestBytes, responseBytes);
    }

    @Override
    public void followerFetchCompleted(short version, long nanos, int requestBytes, long responseBytes) {
        requests.followerFetchCompleted(version, nanos, requestBytes, responseBytes);
    }

    @Override
    public void requestServed(ApiKeys key, long nanos) {
        latest.record(key, nanos);
    }

    /** For the console. */
    public RecentRequestTimes latestRequests() {
        return latest;
    }

    @Override
    public void appended(TopicCounters counters, int bytes, LogAppendInfo info) {
        traffic.appended(counters, bytes, info);
    }

    @Override
    public void appendFailed(TopicCounters counters, Throwable error) {
        traffic.appendFailed(counters, error);
    }

    @Override
    public void fetched(TopicCounters counters, int bytes) {
        traffic.fetched(counters, bytes);
    }

    @Override
    public void replicated(TopicCounters counters, int bytes) {
        traffic.replicated(counters, bytes);
    }

    @Override
    public void fetchFailed(TopicCounters counters, short errorCode) {
        traffic.fetchFailed(counters, errorCode);
    }

    @Override
    public void fetchWaits() {
        traffic.fetchWaits();
    }

    @Override
    public void fetchWaitEnded() {
        traffic.fetchWaitEnded();
    }

    @Override
    public void flushed(long nanos) {
        flushes.record(nanos);
    }

    @Override
    public void answered(String request, String result) {
        branches.answered(request, result);
    }
}
