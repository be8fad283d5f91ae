package org.milena.broker.controller.context;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.replication.DeletionGate;
import org.milena.broker.replication.ReplicaReconciler;

/**
 * What topic administration works with.
 *
 * @param config the current configuration, dynamic values included
 * @param broker this one, which follows what is decided here
 * @param serial runs one task at a time, in order; it may block on the database, and on no disk of the logs
 * @param disks for each log directory an executor that runs one task at a time, in order, and may block on that directory's disk
 * @param deletions lets topics be deleted, or not
 * @param gate is closed while another site may have taken this cluster's place
 */
public record AdminContext(Supplier<BrokerConfig> config, MetadataStore store, MetadataCache cache, LogManager logs,
                           ReplicaReconciler broker, Executor serial, Function<LogDirectory, Executor> disks,
                           DeletionGuard deletions, DeletionGate gate) {

    /** Somebody may still need what a topic holds. */
    @FunctionalInterface
    public interface DeletionGuard {

        /** Runs the deletion of the topic of this name, on any thread, or fails with the reason why it must not be deleted now. */
        CompletableFuture<Void> unlessHeld(String topic, Supplier<CompletableFuture<Void>> deletion);
    }

    /** Then what no directory holds is nowhere. */
    public boolean allOnline() {
        return logs.directories().stream().allMatch(LogDirectory::online);
    }

    public MetadataImage image() {
        return cache.image();
    }

    /** Runs a task on the serial executor. The result fails with {@link BrokerNotAvailableException} if the broker is shutting down. */
    public <T> CompletableFuture<T> submit(Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(task, serial);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new BrokerNotAvailableException("The broker is stopping", e));
        }
    }

    /** Runs a task on the serial executor, or drops it if the broker is shutting down. */
    public void executeUnlessStopping(Runnable task) {
        try {
            serial.execute(task);
        } catch (RejectedExecutionException stopping) {
            // Every decision is in the metadata store, where the next start finds it.
        }
    }
}
