package org.milena.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * Has leaders watch partitions for share consumers that do not fetch. All of them share one connection and one thread for each leader, which exist
 * only while something is watched there. Thread-safe.
 */
public final class ShareWatches implements AutoCloseable {

    /** After a refusal, consumers fetch for themselves for so long. */
    private static final long REFUSAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Set<Errors> REFUSALS = Set.of(Errors.UNSUPPORTED_VERSION, Errors.SHARE_SESSION_LIMIT_REACHED);
    private static final Set<Errors> LOSSES = Set.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.FENCED_LEADER_EPOCH, Errors.FENCED_STATE_EPOCH,
            Errors.NETWORK_EXCEPTION);

    /** @param selector null for none */
    public record Target(String groupId, String selector, Uuid topicId, int partition, int leader) {
    }

    /** What has become of a watch. */
    public enum State {
        WAITING,
        /** A fetch will probably get a record or an error. */
        READY,
        /** The leader has changed or cannot be reached, so the partition must be watched anew. */
        LOST
    }

    /** The watch of one partition. */
    public final class Watch {

        final long id;
        final Target target;
        private final Runnable onEnd;
        private volatile State state = State.WAITING;

        private Watch(long id, Target target, Runnable onEnd) {
            this.id = id;
            this.target = target;
            this.onEnd = onEnd;
        }

        public State state() {
            return state;
        }

        public void cancel() {
            leader(target).remove(this);
        }

        void end(Errors outcome) {
            if (REFUSALS.contains(outcome)) {
                refusedUntilNanos = System.nanoTime() + REFUSAL_NANOS;
            }
            state = LOSSES.contains(outcome) ? State.LOST : State.READY;
            onEnd.run();
        }
    }

    private final Supplier<Cluster> clients;
    private final Executor threads;
    private final Map<Integer, LeaderWatches> leaders = new HashMap<>();
    private Cluster cluster;
    private long ids;
    private boolean closed;
    private volatile long refusedUntilNanos = System.nanoTime();

    /** @param clients opens a client with connections of its own, which this closes */
    public ShareWatches(Supplier<Cluster> clients, Executor threads) {
        this.clients = clients;
        this.threads = threads;
    }

    /** False for a while after a broker has refused a watch, as those before release 0.5 do. */
    public boolean isAvailable() {
        return refusedUntilNanos - System.nanoTime() <= 0;
    }

    /** @param onEnd called on any thread when the state changes. It must not block */
    public Watch watch(Target target, Runnable onEnd) {
        Watch watch = new Watch(nextId(), target, onEnd);
        LeaderWatches leader = leader(target);
        if (leader.add(watch)) {
            try {
                threads.execute(leader);
            } catch (RejectedExecutionException e) {
                leader.abandon();
            }
        }
        return watch;
    }

    private synchronized long nextId() {
        return ++ids;
    }

    private synchronized LeaderWatches leader(Target target) {
        return leaders.computeIfAbsent(target.leader, broker -> new LeaderWatches(this, broker));
    }

    synchronized Cluster cluster() throws ClientException {
        if (closed) {
            throw ClientException.of("The client has been closed", Errors.NETWORK_EXCEPTION);
        }
        if (cluster == null) {
            cluster = clients.get();
        }
        return cluster;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (cluster != null) {
            cluster.close();
        }
    }
}
