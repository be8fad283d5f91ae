package org.milena.broker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.milena.broker.access.AccessStore;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.backup.BackupController;
import org.milena.broker.backup.BackupEnvironment;
import org.milena.broker.backup.BackupLeader;
import org.milena.broker.backup.BackupMetadata;
import org.milena.broker.backup.BackupRequests;
import org.milena.broker.backup.FenceWatch;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.topic.PointLookup;
import org.milena.broker.backup.topic.RestoreController;
import org.milena.broker.backup.topic.RestoreWorkers;
import org.milena.broker.backup.topic.TopicRestoreApis;
import org.milena.broker.backup.topic.TopicRestoreRequests;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.Restore;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.platform.Platform;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.replication.CommitHold;
import org.milena.broker.time.Scheduler;

/** Wires the backup. With it off, no thread is started and the bucket is not opened. */
final class BackupSetup {

    private static final Logger LOG = System.getLogger(BackupSetup.class.getName());

    /** One for each of two chains, and one for the database and the outcomes of branches. */
    private static final int BLOCKING_THREADS = 3;
    /** So many topics are restored at a time on a broker. */
    private static final int RESTORE_THREADS = 2;
    private static final String FENCED = "This cluster accepts no writes, because another site has been promoted in its place";

    private BackupSetup() {
    }

    /** @return empty if the backup is off */
    static Optional<BackupEnvironment> start(BrokerContext context, LogStage logs, PartitionStage partitions, RemoteLogManager remoteLogs,
                                             AccessStore users, ApiRegistry apis) {
        BrokerConfig config = context.config().get();
        if (!BackupKeys.isEnabled(config) || Restore.isRehearsal(context.metadata().image())) {
            registerBetweenBrokers(partitions, apis, BackupRequests.api(Optional.empty()));
            return Optional.empty();
        }
        // In the reverse order, the store fails its calls first, and their callbacks still find the executors.
        Scheduler scheduler = context.resources().add("backup", context.threads().scheduler("backup"));
        Executor blocking = context.pool("backup-disk", BLOCKING_THREADS);
        Platform platform = context.environment().platform();
        BackupBucket bucket = new BackupBucket(platform.openObjectStore(config, context.resources()), context.metadata().image().clusterId());
        BackupEnvironment environment = new BackupEnvironment(config, bucket, platform.backupSizes(), scheduler, blocking, context.clock(),
                TimeUnit.MILLISECONDS::sleep);

        BackupLeader leader = new BackupLeader(environment, partitions.replicas(), remoteLogs, () -> logs.descriptors().logFiles() / 2,
                logs.network().timer());
        logs.manager().compactBelow(leader::compactionLimit);
        registerBetweenBrokers(partitions, apis, BackupRequests.api(Optional.of(leader)));
        Runnable applyFence = () -> fence(partitions.replicas().hold(), context);
        context.deletionGate().watch(() -> FenceWatch.isFenced(bucket, context.metadata().image()), scheduler, applyFence);
        context.observe((before, after) -> applyFence.run());
        ToLongFunction<PartitionLog> keptFrom = log -> context.deletionGate().keepsWhatBackupLacks() ? leader.backedUpEnd(log) : Long.MAX_VALUE;
        logs.manager().directories().forEach(directory -> directory.keepFrom(keptFrom));

        TopicAdministration topics = partitions.topics();
        BackupMetadata metadata = new BackupMetadata(context.environment().store().get(), context.metadata(), partitions.metadataThread(),
                () -> topics.controller().isLocalController() && topics.features().isSupported(Feature.RECOVERY_POINTS), topics::registeredBrokers,
                users, context.config());
        BackupController controller = new BackupController(environment, metadata,
                new BackupRequests(context.nodeId(), leader, partitions.topology().peers()));
        context.resources().add(controller::close);
        controller.start();
        return Optional.of(environment);
    }

    /** Its pools start no thread until a topic is restored. */
    static TopicRestores startTopicRestores(BrokerContext context, Optional<BackupEnvironment> backup, PartitionStage partitions, GroupStage groups,
                                            RequestRouter router, ApiRegistry apis) {
        TopicAdministration topics = partitions.topics();
        Optional<PointLookup> lookup =
                backup.map(environment -> new PointLookup(environment.bucket(), interruptedPool(context, "restore-lookup", 1)));
        RestoreController controller = new RestoreController(topics, context.environment().store().get(), context.config(),
                partitions.metadataThread(), context.clock());
        TopicRestoreApis requests = new TopicRestoreApis(lookup, controller, topics, partitions.topology().peers());
        apis.register(requests.restoreApi());
        registerBetweenBrokers(partitions, apis, requests.reportApi());
        backup.ifPresent(environment -> {
            RestoreWorkers workers = new RestoreWorkers(environment, interruptedPool(context, "topic-restore", RESTORE_THREADS),
                    partitions.replicas(), groups.coordinator(), requests);
            context.resources().add(workers::close);
            context.observe((before, after) -> workers.metadataChanged());
        });
        return new TopicRestoreRequests(lookup, router, apis.authorizer());
    }

    private static void registerBetweenBrokers(PartitionStage partitions, ApiRegistry apis, Api<?, ?> api) {
        if (partitions.topology() instanceof Clustered) {
            apis.register(api);
        }
    }

    /** For threads that wait for the bucket, which is closed after them. They must not use a log's files. */
    private static Executor interruptedPool(BrokerContext context, String name, int size) {
        ExecutorService pool = context.pool(name, size);
        context.resources().add((AutoCloseable) pool::shutdownNow);
        return pool;
    }

    private static void fence(CommitHold hold, BrokerContext context) {
        boolean isFenced;
        synchronized (hold) { // The metadata and the bucket report on different threads.
            isFenced = context.deletionGate().isFenced();
            if (isFenced == hold.isFenced()) {
                return;
            }
            hold.fence(isFenced ? FENCED : null);
        }
        if (isFenced) {
            LOG.log(Level.ERROR, "{0} (generation {1,number,#}). Move the clients there, and stop this cluster. If the promotion was a mistake and "
                    + "no server has started there, run milena promote --cancel", FENCED, Restore.generationOf(context.metadata().image()) + 1);
        } else {
            LOG.log(Level.INFO, "The promotion of another site was cancelled, so this cluster accepts writes again");
        }
    }
}
