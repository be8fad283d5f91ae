package org.milena.sql.engine.flink;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.flink.runtime.dispatcher.MemoryExecutionGraphInfoStore;
import org.apache.flink.runtime.entrypoint.component.DispatcherResourceManagerComponentFactory;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;

/** A MiniCluster that can run for months. The stock one keeps the graph of every job that it has ever run in the heap. */
final class LongLivedMiniCluster extends MiniCluster {
    /** An ended job only has to stay until the engine has read its outcome. */
    private static final int ENDED_JOBS = 100;

    private boolean hadTaskManager;

    LongLivedMiniCluster(MiniClusterConfiguration configuration) {
        super(configuration);
    }

    @Override
    protected DispatcherResourceManagerComponentFactory createDispatcherResourceManagerComponentFactory() {
        DispatcherResourceManagerComponentFactory stock = super.createDispatcherResourceManagerComponentFactory();
        return (options, id, io, rpc, highAvailability, blobs, heartbeats, tokens, metrics, unboundedStore, retriever, enrichers, errors) ->
                stock.create(options, id, io, rpc, highAvailability, blobs, heartbeats, tokens, metrics,
                        new MemoryExecutionGraphInfoStore(Duration.ZERO, ENDED_JOBS, null, null), retriever, enrichers, errors);
    }

    /**
     * Whether a fatal error has ended the JobManager or the TaskManager, such as a task that does not react to its cancellation. A MiniCluster
     * restarts neither. Only one thread may call this.
     */
    boolean isBroken() throws InterruptedException {
        try {
            boolean hasTaskManager = requestClusterOverview().get().getNumTaskManagersConnected() > 0;
            hadTaskManager |= hasTaskManager;
            return hadTaskManager && !hasTaskManager;
        } catch (ExecutionException | IllegalStateException e) {
            return !isRunning();
        }
    }
}
