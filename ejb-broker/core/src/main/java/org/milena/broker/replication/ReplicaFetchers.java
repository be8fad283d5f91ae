package org.milena.broker.replication;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** Keeps one {@link ReplicaFetcher} per leader, and assigns each followed partition to the fetcher of its leader. Thread-safe; nothing blocks. */
public final class ReplicaFetchers implements AutoCloseable {

    /**
     * The size limits of a Fetch request. A record batch that exceeds them is still returned.
     *
     * @param partitionBytes {@code replica.fetch.max.bytes}
     * @param responseBytes  {@code replica.fetch.response.max.bytes}
     * @param quota          the replication throttle that all followers on this broker share
     */
    public record Limits(int partitionBytes, int responseBytes, ReplicationQuota quota) {

        public static Limits of(BrokerConfig config, ReplicationQuota quota) {
            // The peer client derives its limit for responses from socket.request.max.bytes, so a fetch must not ask for more.
            return new Limits(config.intValue("replica.fetch.max.bytes"),
                    Math.min(config.intValue("replica.fetch.response.max.bytes"), config.intValue("socket.request.max.bytes")), quota);
        }
    }

    private final Supplier<Follower> self;
    private final Limits limits;
    private final InterBrokerSender peers;
    private final Timer timer;
    private final BrokerClock clock;
    private final Map<Integer, ReplicaFetcher> byLeader = new HashMap<>();
    private boolean closed;

    /** @param self supplies this broker's id and broker epoch. It is called only when there is a partition to follow; both are known by then */
    public ReplicaFetchers(Supplier<Follower> self, Limits limits, InterBrokerSender peers, Timer timer, BrokerClock clock) {
        this.self = self;
        this.limits = limits;
        this.peers = peers;
        this.timer = timer;
        this.clock = clock;
    }

    void addPartition(FollowedPartition partition) {
        ReplicaFetcher fetcher;
        synchronized (this) {
            if (closed) {
                return;
            }
            fetcher = byLeader.computeIfAbsent(partition.leader(), leader -> new ReplicaFetcher(leader, self.get(), limits, peers, timer, clock));
        }
        fetcher.add(partition);
    }

    synchronized void removePartition(FollowedPartition partition) {
        ReplicaFetcher fetcher = byLeader.get(partition.leader());
        if (fetcher != null) {
            fetcher.remove(partition);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        byLeader.values().forEach(ReplicaFetcher::close);
    }
}
