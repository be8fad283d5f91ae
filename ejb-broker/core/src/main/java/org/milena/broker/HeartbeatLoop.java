package org.milena.broker;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.milena.broker.cluster.Membership;
import org.milena.broker.cluster.RolledBackException;
import org.milena.broker.health.HeartbeatStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.replication.LeaderLease;
import org.milena.broker.time.Scheduler;
import org.milena.broker.time.Timer;

/**
 * Sends this broker's heartbeats to the metadata store, and renews its leader lease with each one that succeeds. The first {@link #wakeUp} starts
 * the loop. It continues through an outage of the database, and ends when it is closed or this incarnation is fenced.
 *
 * <p>Each heartbeat is one task of the loop's own scheduler, and may block on the database. Any thread may call the methods; only {@link #close}
 * blocks.
 */
final class HeartbeatLoop implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(HeartbeatLoop.class.getName());

    private static final long STOP_TIMEOUT_MS = 10_000;

    /** CONNECTED and DISCONNECTED alternate with the outcome of each heartbeat. FENCED is final. */
    private enum State { CONNECTED, DISCONNECTED, FENCED }

    private final BrokerContext context;
    private final Scheduler scheduler;
    private final Membership membership;
    private final LeaderLease lease;
    private final HeartbeatStatus status;
    private final Supplier<CompletableFuture<Void>> applied;
    private final Function<MetadataImage, CompletableFuture<Void>> rejoin;
    private final AtomicBoolean wakeUpPending = new AtomicBoolean();

    // Confined to the scheduler's thread.
    private State state = State.CONNECTED;
    private Timer.Task next = () -> { };

    /**
     * @param applied completes when the metadata has what the last heartbeat has found
     * @param rejoin  brings the metadata up to date after the lease has expired; receives the image from before the heartbeat
     */
    HeartbeatLoop(BrokerContext context, Membership membership, LeaderLease lease, HeartbeatStatus status,
                  Supplier<CompletableFuture<Void>> applied, Function<MetadataImage, CompletableFuture<Void>> rejoin) {
        this.context = context;
        this.scheduler = context.threads().scheduler("membership");
        this.membership = membership;
        this.lease = lease;
        this.status = status;
        this.applied = applied;
        this.rejoin = rejoin;
    }

    /** Sends a heartbeat without waiting for the interval. All calls made before that heartbeat begins share it. */
    void wakeUp() {
        if (wakeUpPending.compareAndSet(false, true)) {
            scheduler.execute(() -> {
                wakeUpPending.set(false);
                run();
            });
        }
    }

    /** Another broker's port has refused a connection, so its process has probably ended. */
    void connectionRefused(int broker) {
        membership.onConnectionRefused(broker);
        wakeUp();
    }

    private void run() {
        next.cancel();
        if (state == State.FENCED) {
            return;
        }
        try {
            state = heartbeat();
        } finally {
            next = scheduler.schedule(Membership.HEARTBEAT_INTERVAL_MS, this::run);
        }
    }

    private State heartbeat() {
        try {
            long sentNanos = context.clock().nanoTime();
            MetadataImage before = context.metadata().image();
            membership.heartbeat();
            status.succeeded();
            (lease.isFresh() ? applied.get() : rejoin.apply(before)).thenRun(() -> lease.renew(sentNanos));
            if (state == State.DISCONNECTED) {
                LOG.log(Level.INFO, "The metadata database is reachable again");
            }
            return State.CONNECTED;
        } catch (RolledBackException e) {
            return fenced(e.getMessage());
        } catch (StaleBrokerEpochException e) {
            return fenced("This broker is fenced and no longer leads any partition: another process has registered as broker " + context.nodeId()
                    + ". Give each application server its own node.id");
        } catch (RuntimeException e) {
            if (state == State.CONNECTED) {
                LOG.log(Level.WARNING, "The metadata database is unreachable, so leaders and ISRs cannot change. A partition acknowledges writes "
                        + "with acks=all only while all its in-sync replicas run. Check the database and the network to it", e);
            }
            status.failed(e);
            return State.DISCONNECTED;
        }
    }

    private State fenced(String message) {
        status.superseded();
        LOG.log(Level.ERROR, message);
        return State.FENCED;
    }

    /** Waits for a running heartbeat without interrupting it: an interrupt could close the database's files. */
    @Override
    public void close() throws InterruptedException {
        scheduler.shutdown();
        scheduler.awaitTermination(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
