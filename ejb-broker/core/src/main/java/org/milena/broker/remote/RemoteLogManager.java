package org.milena.broker.remote;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.milena.broker.cache.RemoteChunks;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.replication.DeletionGate;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Scheduler;

/**
 * Tiered storage on one broker. It gives each tiered log a {@link RemoteReplica}, and runs their steps and the controller's tasks from one periodic
 * tick. Nothing is scheduled unless tiered storage is enabled or a tiered log exists.
 *
 * <p>Threading: the tick and all bookkeeping run on the scheduler's one thread, which never blocks. Work on the logs' files runs on the disk pool,
 * and requests on the threads of the object store. The methods for monitoring may be called by any thread.
 */
public final class RemoteLogManager implements MetadataCache.Listener, AutoCloseable {

    /**
     * @param store     a {@link DisabledStore} unless tiered storage is enabled
     * @param scheduler one thread
     * @param disk      may block on any log directory
     */
    public record Parts(Supplier<BrokerConfig> config, MetadataCache metadata, LogManager logs, ReplicaManager replicas, ObjectStore store,
                        Supplier<RemoteChunks> cache, Scheduler scheduler, Executor disk, BrokerClock clock,
                        ReconciliationRequests reconciliations, DeletionGate deletions) {
    }

    private static final long MAX_TICK_MS = 1_000;

    private final Parts parts;
    private final ControllerMetadata controller;
    private final boolean isEnabled;
    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final DeletedTopicCleanup cleanup;
    private final PeriodicRound renewals;
    private final PeriodicRound cleanups;
    private final UntieredHistories untiered;
    private final PeriodicRound searches;
    private final IndexCache indexes = new IndexCache();
    private final ProblemLog problemLog = new ProblemLog();
    private final Map<TopicPartition, RemoteReplica> replicas = new ConcurrentHashMap<>();
    private final RemoteCounters total = new RemoteCounters(null);
    private final Map<String, RemoteCounters> counters = new ConcurrentHashMap<>();
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final AtomicBoolean isTickQueued = new AtomicBoolean();
    private volatile int activeReaders;

    public RemoteLogManager(Parts parts, ControllerMetadata controller) {
        this.parts = parts;
        this.controller = controller;
        environment = new RemoteEnvironment(parts);
        isEnabled = environment.isEnabled();
        ownership = new BucketOwnership(environment);
        cleanup = new DeletedTopicCleanup(environment, controller, ownership, total);
        renewals = new PeriodicRound(environment, new OwnershipRenewal(environment, controller)::run);
        cleanups = new PeriodicRound(environment, cleanup::run);
        untiered = new UntieredHistories(environment);
        searches = new PeriodicRound(environment, untiered::run);
    }

    /** The first call starts the manager if it is needed. Later ones let it notice new leaders and renewals without delay. */
    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        if (isStarted.get()) {
            if (isTickQueued.compareAndSet(false, true)) {
                parts.scheduler().execute(() -> {
                    isTickQueued.set(false);
                    tick();
                });
            }
        } else if ((isEnabled || before.topicsById() != after.topicsById() && isNeeded(before, after)) && isStarted.compareAndSet(false, true)) {
            parts.scheduler().execute(this::tickPeriodically);
        }
    }

    private boolean isNeeded(MetadataImage before, MetadataImage after) {
        return after.topicsById().values().stream().anyMatch(topic -> Reconciliation.appliesTo(topic.configs()))
                || before.topicsById().isEmpty() && parts.logs().logs().stream().anyMatch(this::isTiered);
    }

    private boolean isTiered(PartitionLog log) {
        RemoteLogConfig config = log.config().remote();
        return config.isEnabled() || log.localStartOffset() > log.logStartOffset() || isEnabled && config.mode() == RemoteLogConfig.Mode.DELETE;
    }

    private void tickPeriodically() {
        try {
            tick();
        } finally {
            if (!environment.isClosed()) {
                parts.scheduler().schedule(Math.min(MAX_TICK_MS, environment.intervalMs()), this::tickPeriodically);
            }
        }
    }

    private void tick() {
        if (environment.isClosed()) {
            return;
        }
        if (isEnabled) {
            boolean isController = controller.isController().getAsBoolean();
            if (!isController) {
                cleanup.resigned();
                untiered.resigned();
            }
            ownership.tick();
            renewals.tick(isController);
            cleanups.tick(isController);
            searches.tick(isController);
        }
        findReplicas();
        Map<TopicPartition, RemoteProblem> problems = new LinkedHashMap<>(untiered.problems());
        int readers = 0;
        for (Map.Entry<TopicPartition, RemoteReplica> replica : replicas.entrySet()) {
            replica.getValue().tick();
            readers += replica.getValue().remote().activeReaders();
            Optional.ofNullable(replica.getValue().problem()).ifPresent(problem -> problems.put(replica.getKey(), problem));
        }
        activeReaders = readers;
        problemLog.update(problem(), problems, parts.clock().monotonicMillis());
    }

    /** A replica stays until its log is closed, because it may have garbage to delete after tiered storage was disabled. */
    private void findReplicas() {
        if (replicas.entrySet().removeIf(each -> parts.logs().log(each.getKey()).orElse(null) != each.getValue().remote().log())) {
            counters.keySet().retainAll(replicas.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        }
        for (PartitionLog log : parts.logs().logs()) {
            if (isTiered(log) && !replicas.containsKey(log.topicPartition()) && parts.metadata().image().topic(log.topicId()) != null) {
                RemoteTier.of(log).ifPresent(tier -> replicas.put(log.topicPartition(), open(log, tier)));
            }
        }
    }

    private RemoteReplica open(PartitionLog log, RemoteTier tier) {
        TopicPartition name = log.topicPartition();
        RemoteChunks cache = parts.cache().get();
        RemoteLog remote = new RemoteLog(environment, cache, indexes, () -> cache.capacity() / 2 / Math.max(1, activeReaders),
                counters.computeIfAbsent(name.topic(), topic -> new RemoteCounters(total)), log, tier);
        tier.attach(remote);
        return new RemoteReplica(environment, ownership, remote, () -> {
            Partition led = parts.replicas().led(name.topic(), name.partition());
            return led != null && led.log() == log ? led : null;
        });
    }

    /** The remote records of a partition that this broker leads. Empty while its leader has not compared its log with them. No I/O. */
    public Optional<RemoteRecords> recordsOf(Partition leader) {
        PartitionLog log = leader.log();
        if (!log.config().remote().isEnabled() && log.localStartOffset() <= log.logStartOffset()) {
            return Optional.of(RemoteRecords.NONE);
        }
        return Optional.ofNullable(replicas.get(leader.topicPartition())).flatMap(replica -> replica.remote().verifiedBy(leader))
                .map(manifest -> new RemoteRecords(environment.layout().partition(leader.topicId(), leader.topicPartition().partition()), manifest));
    }

    // ---- displaced records

    /**
     * Reads displaced records of a partition that this broker leads: whole batches from this offset on, at least one and at most a chunk.
     *
     * @return completes with null after the last. Fails with {@link NotLeaderOrFollowerException}, with {@link ResourceNotFoundException} for an
     *         unknown id, or with the failure of the bucket
     */
    public CompletableFuture<RemoteRead> readDisplaced(TopicPartition partition, long id, long offset, int maxBytes) {
        return CompletableFuture.completedFuture(partition).thenCompose(name -> replica(name).readDisplaced(id, offset, maxBytes));
    }

    /**
     * Gives up displaced records of a partition that this broker leads. Their objects are deleted after {@code milena.remote.delete.delay.ms}.
     *
     * @return completes when the manifest no longer has them. Fails as {@link #readDisplaced} does, also while this broker may not change the bucket
     */
    public CompletableFuture<Void> discardDisplaced(TopicPartition partition, long id) {
        return CompletableFuture.completedFuture(partition).thenComposeAsync(name -> replica(name).discardDisplaced(id), parts.scheduler());
    }

    private RemoteReplica replica(TopicPartition partition) {
        return Optional.ofNullable(replicas.get(partition))
                .orElseThrow(() -> new NotLeaderOrFollowerException("This broker has no tiered replica of " + partition));
    }

    // ---- monitoring

    /** Whether {@code remote.log.storage.system.enable} is set. */
    public boolean isEnabled() {
        return isEnabled;
    }

    /** Why this broker cannot use the bucket at all. The problems of single partitions are in their {@link #status}. */
    public Optional<RemoteProblem> problem() {
        if (!isEnabled) {
            return replicas.isEmpty() ? Optional.empty()
                    : Optional.of(new RemoteProblem(RemoteProblem.Kind.BUCKET, DisabledStore.MESSAGE, parts.clock().millis()));
        }
        return Stream.of(renewals.problem(), ownership.problem(), cleanups.problem()).filter(Objects::nonNull).findFirst();
    }

    /** The problem of each replica that has one, and on the controller those of untiered partitions. Cheaper than {@link #statuses}. */
    public Map<TopicPartition, RemoteProblem> partitionProblems() {
        Map<TopicPartition, RemoteProblem> problems = new LinkedHashMap<>(untiered.problems());
        replicas.forEach((name, replica) -> Optional.ofNullable(replica.problem()).ifPresent(problem -> problems.put(name, problem)));
        return problems;
    }

    /** Empty unless this broker has a tiered replica of the partition. */
    public Optional<RemoteLogStatus> status(TopicPartition partition) {
        return Optional.ofNullable(replicas.get(partition)).map(RemoteReplica::status);
    }

    /** Of all tiered replicas on this broker. */
    public List<RemoteLogStatus> statuses() {
        return replicas.values().stream().map(RemoteReplica::status).toList();
    }

    /** Includes the topics that are gone. */
    public RemoteCounters totalCounters() {
        return total;
    }

    /** Of the tiered topics that have a replica on this broker, by name. */
    public Map<String, RemoteCounters> topicCounters() {
        return Map.copyOf(counters);
    }

    /** No step starts afterwards. The caller stops the threads and the store. */
    @Override
    public void close() {
        environment.close();
    }
}
