package org.milena.broker;

import java.util.concurrent.Executor;
import org.milena.broker.backup.restore.RehearsalStore;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.remote.ControllerMetadata;
import org.milena.broker.remote.DisabledStore;
import org.milena.broker.remote.ReconciliationRequests;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.time.Scheduler;

/** Wires tiered storage. Its pools start no thread until it is enabled, or the broker has a tiered log. */
final class TieredStorageSetup {

    /** Beyond those that index the segments to upload, so that deletions and checks do not wait for them. */
    private static final int SPARE_DISK_THREADS = 2;

    private TieredStorageSetup() {
    }

    static RemoteLogManager start(BrokerContext context, LogStage logs, PartitionStage partitions) {
        BrokerConfig config = context.config().get();
        // In the reverse order, the store fails its calls first, and their callbacks still find the executors.
        Scheduler scheduler = context.resources().add("remote-log", context.threads().scheduler("remote-log"));
        Executor disk = context.pool("remote-log-disk", config.intValue(RemoteStorageKeys.COPY_THREADS) + SPARE_DISK_THREADS);
        ObjectStore store = config.flag(RemoteStorageKeys.SYSTEM_ENABLE) ? open(context) : new DisabledStore();
        TopicAdministration topics = partitions.topics();
        RemoteLogManager manager = context.resources().add(new RemoteLogManager(
                new RemoteLogManager.Parts(context.config(), context.metadata(), logs.manager(), partitions.replicas(), store,
                        logs.caching().cache()::remoteChunks, scheduler, disk, context.clock(),
                        new ReconciliationRequests(context.nodeId(), topics::reconcile, topics.features(), scheduler), context.deletionGate()),
                new ControllerMetadata(context.environment().store().get(), context.metadata(), partitions.metadataThread(),
                        () -> topics.controller().isLocalController() && topics.features().isSupported(Feature.TIERED_STORAGE))));
        context.observe(manager);
        return manager;
    }

    private static ObjectStore open(BrokerContext context) {
        ObjectStore store = context.environment().platform().openObjectStore(context.config().get(), context.resources());
        return RehearsalStore.ifRehearsal(store, context.metadata().image());
    }
}
