package org.milena.broker.api.operation;

import java.util.List;

/**
 * The state of tiered storage in the cluster. All lists are empty if it is not in use.
 *
 * @param brokers    those that have responded, sorted by id
 * @param partitions all partitions of the tiered topics, sorted by topic and index
 * @param alerts     those of whole brokers first
 * @param missing    the brokers whose partitions and problems are unknown
 */
public record TieredStorageStatus(List<BrokerStorage> brokers, List<PartitionStorage> partitions, List<Alert> alerts, List<MissingBroker> missing) {

    public static final TieredStorageStatus UNUSED = new TieredStorageStatus(List.of(), List.of(), List.of(), List.of());

    public TieredStorageStatus {
        brokers = List.copyOf(brokers);
        partitions = List.copyOf(partitions);
        alerts = List.copyOf(alerts);
        missing = List.copyOf(missing);
    }

    /** The sum of all {@link #partitions}. */
    public Usage total() {
        return partitions.stream().map(PartitionStorage::usage).reduce(Usage.ZERO, Usage::plus);
    }

    /** The causes of problems. Later releases may add more. */
    public enum ProblemKind {
        /** The bucket cannot be reached, is slow, or refuses requests. */
        BUCKET,
        /** An object is missing or corrupt. */
        DAMAGE,
        /** Another cluster, or another leader, has written to the bucket last. */
        OWNERSHIP,
        /** An open transaction keeps segments from being uploaded. */
        TRANSACTION,
        /** A local segment cannot be read or deleted. */
        LOG,
        /** A leader's records have taken the offsets of remote ones, which wait for an operator. */
        DISPLACED,
        /** The bucket has records of a topic that is not tiered. */
        UNTIERED
    }

    /**
     * The size of one or more partitions, as their leaders report it. A figure is -1 if it is unknown for any of them, because its leader is
     * unavailable or has not read the bucket yet.
     *
     * @param localBytes  on the leaders' disks
     * @param remoteBytes of the records in the bucket, some of which may also be local
     * @param totalBytes  of all records, each counted once. After a leader change it may be too low by less than a segment for each partition
     * @param lagBytes    of the closed segments that are not uploaded yet
     * @param lagSegments the number of those segments
     */
    public record Usage(long localBytes, long remoteBytes, long totalBytes, long lagBytes, long lagSegments) {

        public static final Usage ZERO = new Usage(0, 0, 0, 0, 0);
        public static final Usage UNKNOWN = new Usage(-1, -1, -1, -1, -1);

        public Usage plus(Usage other) {
            return new Usage(sum(localBytes, other.localBytes), sum(remoteBytes, other.remoteBytes), sum(totalBytes, other.totalBytes),
                    sum(lagBytes, other.lagBytes), sum(lagSegments, other.lagSegments));
        }

        private static long sum(long first, long second) {
            return first < 0 || second < 0 ? -1 : first + second;
        }
    }

    /**
     * One broker.
     *
     * @param enabled its {@code remote.log.storage.system.enable}
     * @param usage   of the partitions that it leads
     * @param problem why it cannot use the bucket at all; null if it can
     */
    public record BrokerStorage(int id, boolean enabled, Usage usage, ProblemKind problem) {
    }

    /**
     * One partition.
     *
     * @param localStartOffset the first offset on the leader's disk; -1 if it is unknown
     * @param problems         of all its replicas
     */
    public record PartitionStorage(String topic, int partition, long localStartOffset, Usage usage, List<ProblemKind> problems) {

        public PartitionStorage {
            problems = List.copyOf(problems);
        }
    }

    /**
     * One problem of whole brokers, or all problems of one kind that partitions have.
     *
     * @param partitionCount 0 for a problem of whole brokers
     * @param examples       the first {@value #MAX_EXAMPLES} of these partitions, such as {@code orders-0}
     * @param message        the cause and the remedy in English, for one of the partitions. It may quote the object store, and may be empty
     */
    public record Alert(ProblemKind kind, List<Integer> brokers, int partitionCount, List<String> examples, String message) {

        public static final int MAX_EXAMPLES = 3;

        public Alert {
            brokers = List.copyOf(brokers);
            examples = List.copyOf(examples);
        }
    }
}
