package org.milena.broker.api.operation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Administrative operations on the cluster and its brokers. */
public interface BrokerOperations {

    /** Describes the cluster: its id, its controller and the advertised addresses of its brokers. */
    CompletionStage<Cluster> cluster(Caller caller);

    /** Lists all registered brokers, including offline ones, sorted by id. The partition counts cover the topics that the caller may see. */
    CompletionStage<List<Member>> members(Caller caller);

    /**
     * Returns the offline brokers, the partitions that lack in-sync replicas, and the followers that make no progress. The default
     * implementation fails; the broker overrides it.
     */
    default CompletionStage<ReplicationStatus> replication(Caller caller) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not report the replication status"));
    }

    /**
     * Permanently removes a broker from the cluster. Fails if the broker is running or still has replicas. To move its replicas away first, call
     * {@link #balance} with the broker in {@code leaving}.
     */
    CompletionStage<Void> unregister(Caller caller, int broker);

    /** Describes the log directories of a broker. This inspects all of its logs and waits for each disk to report its free space. */
    CompletionStage<List<LogDirectory>> logDirectories(Caller caller, int broker);

    /** Returns all configs of a broker, including defaults, sorted by name. */
    CompletionStage<List<Setting>> settings(Caller caller, int broker);

    /**
     * Alters dynamic broker configs. Either all changes are applied or none.
     *
     * @param broker the broker id, or null for the cluster-wide default, which applies to brokers without a value of their own
     * @param changes the new values by config name; a null value resets the config to its default
     */
    CompletionStage<Void> alterSettings(Caller caller, Integer broker, Map<String, String> changes);

    /** Fails exactly as {@link #alterSettings} would, but changes nothing. The broker overrides the default, which always fails. */
    default CompletionStage<Void> validateSettings(Caller caller, Integer broker, Map<String, String> changes) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not validate configs"));
    }

    /**
     * Computes the reassignments that would spread partitions and their bytes evenly over the brokers, and the amount of data they would copy. Like
     * {@link #balance}, {@link #moves} and {@link #cancelMoves}, it covers the topics that the caller may see. Fails if a broker that has
     * replicas is offline, or a broker does not report its sizes within a few seconds, unless that broker is in {@code leaving}. Also fails if a
     * broker whose log directories are all cordoned would get new replicas.
     *
     * @param leaving the brokers from which all replicas are to be removed
     */
    CompletionStage<BalancePlan> planBalance(Caller caller, Set<Integer> leaving);

    /**
     * Starts the reassignments that {@link #planBalance} would return now, and returns that plan. The data is copied in the background while
     * the topics remain available.
     */
    CompletionStage<BalancePlan> balance(Caller caller, Set<Integer> leaving);

    /**
     * Starts exactly the reassignments of a plan that {@link #planBalance} returned earlier; a new plan could differ because partitions have grown.
     * Fails with {@code INVALID_REPLICA_ASSIGNMENT}, and starts nothing, if a partition no longer has the replicas {@link Move#from} or a target
     * broker is offline. The default implementation fails; the broker overrides it.
     */
    default CompletionStage<Void> startMoves(Caller caller, List<Move> moves) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not start earlier plans"));
    }

    /** Lists the reassignments in progress, including those started by other tools, sorted by topic and partition. */
    CompletionStage<List<Move>> moves(Caller caller);

    /** Cancels the reassignments in progress and returns them. Completed reassignments are not reverted. */
    CompletionStage<List<Move>> cancelMoves(Caller caller);

    /** The state of a registered broker. */
    enum MemberState {
        /** The broker is running and serves as leader and follower. */
        UP,
        /** The broker is loading its logs, or cannot reach any other broker. */
        STARTING,
        /** The broker has been shut down. */
        STOPPED,
        /** The broker is offline without having been shut down: it has crashed, is unresponsive, or cannot reach the metadata database. */
        AWAY
    }

    /**
     * A registered broker.
     *
     * @param leaders the number of partitions that it currently leads
     * @param outOfSync the number of its replicas that are not in the ISR
     * @param cache null if the broker has not reported its cache statistics
     */
    record Member(int id, MemberState state, int leaders, int replicas, int outOfSync, CacheUse cache) {
    }

    /**
     * The statistics of a broker's segment cache, in bytes. The counters start at zero when the broker starts.
     *
     * @param limitBytes the capacity; 0 if the cache is disabled
     * @param hitBytes the bytes served from the cache
     * @param missedBytes the bytes that were not in the cache and were read from a file or from remote storage
     * @param adoptedBytes the bytes received from the caches of other brokers
     */
    record CacheUse(long bytes, long limitBytes, long hitBytes, long missedBytes, long adoptedBytes) {
    }

    /**
     * The reassignment of a partition from one replica list to another. The first replica of each list is the preferred leader.
     *
     * @param from the replicas before the reassignment
     * @param to the target replicas
     * @param bytes the total to copy to all new replicas; 0 if only the preferred leader changes
     * @param copiedBytes the part that has been copied so far
     */
    record Move(String topic, int partition, List<Integer> from, List<Integer> to, long bytes, long copiedBytes) {

        public Move {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }

    /**
     * The load of a broker.
     *
     * @param leaders the number of partitions for which it is the preferred leader
     */
    record Load(int leaders, int replicas, long bytes) {
    }

    /**
     * The load of a broker before and after a plan is carried out.
     *
     * @param before the load once the reassignments already in progress have completed
     */
    record BrokerLoad(int broker, Load before, Load after) {
    }

    /**
     * The reassignments that balance the cluster.
     *
     * @param brokers all brokers that are live or have replicas, sorted by id
     * @param unknownSizes the number of partitions whose size no broker has reported. If it is not 0, the plan balances only the counts, and all its
     *     byte figures lack those partitions
     */
    record BalancePlan(List<BrokerLoad> brokers, List<Move> moves, int unknownSizes) {

        public BalancePlan {
            brokers = List.copyOf(brokers);
            moves = List.copyOf(moves);
        }

        /** Creates a plan in which the sizes of all partitions are known. */
        public BalancePlan(List<BrokerLoad> brokers, List<Move> moves) {
            this(brokers, moves, 0);
        }

        /** Returns the total number of bytes that the reassignments copy. */
        public long bytes() {
            return moves.stream().mapToLong(Move::bytes).sum();
        }
    }

    /**
     * A description of the cluster.
     *
     * @param controller the id of the controller; -1 if there is none
     */
    record Cluster(String id, int controller, List<BrokerAddress> brokers) {

        public Cluster {
            brokers = List.copyOf(brokers);
        }
    }

    /**
     * A broker as it is advertised to Kafka clients.
     *
     * @param rack null if the broker has no rack
     */
    record BrokerAddress(int id, String host, int port, String rack) {
    }

    /**
     * A log directory of a broker.
     *
     * @param online false if the disk has failed; its partitions then have no leader, and the other values are unknown
     * @param partitions the number of partitions stored in the directory
     * @param bytes the size of their logs
     * @param totalBytes the size of the file system
     * @param usableBytes the free space of the file system
     * @param cordoned whether {@code cordoned.log.dirs} keeps new replicas out of the directory
     * @param futureReplicas the number of replicas that are moving into the directory. Until its move completes, a replica counts for the
     *     {@code partitions} and {@code bytes} of its source only
     */
    record LogDirectory(String path, boolean online, int partitions, long bytes, long totalBytes, long usableBytes, boolean cordoned,
                        int futureReplicas) {

        /** A directory that is not cordoned, and into which no replica is moving. */
        public LogDirectory(String path, boolean online, int partitions, long bytes, long totalBytes, long usableBytes) {
            this(path, online, partitions, bytes, totalBytes, usableBytes, false, 0);
        }
    }
}
