package org.milena.broker.api.operation;

import java.time.Instant;
import java.util.List;

/**
 * The records of a share group that wait without a lock, and those that were deleted before it had finished them.
 *
 * @param partitions those with a start offset, sorted by topic and partition; none until a rolling upgrade from release 0.3 is finished
 */
public record QueueStatus(List<PartitionQueue> partitions) {

    public QueueStatus {
        partitions = List.copyOf(partitions);
    }

    /**
     * The figures of one partition.
     *
     * @param waiting      {@link Waiting#NONE} if the leader has not served the group in the last minutes, or has not responded in time
     * @param limit        how many records may wait now; -1 if it is unknown. It is below the group's config while the leader's memory is used up
     * @param limitReached whether more are waiting, which slows or stops the delivery of later records
     * @param skipped      the unfinished offsets that were deleted since the group's offsets were last reset, which may include transaction
     *                     markers; -1 if the leader or the coordinator has not responded
     */
    public record PartitionQueue(String topic, int partition, Waiting waiting, int limit, boolean limitReached, long skipped) {
    }

    /**
     * Numbers of records that a leader has read and passed over. Records that no fetch has reached may be missing.
     *
     * @param forTime          for their delivery time or the end of a backoff
     * @param forKey           for an earlier record of their key, and perhaps for a time too
     * @param forMember        for a member that takes them: all members are busy, or no selector matches
     * @param withoutValidTime those of the waiting records whose header is not a time
     * @param nextDue          when the first record that waits only for its time is due; null if there is none
     * @param selectorFailures how often a selector has exceeded its limits on a record, since the leader began to serve the group
     */
    public record Waiting(long forTime, long forKey, long forMember, long withoutValidTime, Instant nextDue, long selectorFailures) {

        public static final Waiting NONE = new Waiting(0, 0, 0, 0, null, 0);

        public Waiting plus(Waiting other) {
            Instant first = nextDue == null || other.nextDue != null && other.nextDue.isBefore(nextDue) ? other.nextDue : nextDue;
            return new Waiting(forTime + other.forTime, forKey + other.forKey, forMember + other.forMember,
                    withoutValidTime + other.withoutValidTime, first, selectorFailures + other.selectorFailures);
        }
    }

    /** The sum over all partitions. */
    public Waiting waiting() {
        return partitions.stream().map(PartitionQueue::waiting).reduce(Waiting.NONE, Waiting::plus);
    }

    /** The sum over the partitions for which it is known. */
    public long skipped() {
        return partitions.stream().mapToLong(partition -> Math.max(0, partition.skipped())).sum();
    }
}
