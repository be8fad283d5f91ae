package org.milena.broker.group.share.state;

import java.util.List;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.group.record.GroupRecord.Scope;

/** A record of {@code __consumer_offsets} that holds the state of a share-partition. A null value is a tombstone. */
public sealed interface ShareStateRecord extends CoordinatorRecord {

    ShareKey key();

    @Override
    default byte[] encodeKey() {
        return ShareStateCodec.encodeKey(this);
    }

    @Override
    default byte[] encodeValue() {
        return ShareStateCodec.encodeValue(this);
    }

    @Override
    default Scope scope() {
        return Scope.offsets(key().groupId());
    }

    /** The state of a share-partition, except for its pages and for what transactions have acknowledged since. */
    record Snapshot(ShareKey key, SnapshotValue value) implements ShareStateRecord {
    }

    /** What one producer has acknowledged. With a value, it is a record of that producer's transaction. */
    record Acknowledgement(ShareKey key, long producerId, AcknowledgementValue value) implements ShareStateRecord {
    }

    /** One of the {@link StatePages}. */
    record Page(ShareKey key, long firstOffset, PageValue value) implements ShareStateRecord {
    }

    /** The value of a {@link Page}, which counts only if the snapshot has the same page epoch. */
    record PageValue(long pageEpoch, StatePage page) {
    }

    /**
     * The value of a {@link Snapshot}.
     *
     * @param leaderEpoch the newest leader epoch of the data partition that has read the state
     * @param logEpoch    see {@link ShareState#logEpoch}
     * @param topicPartitions the topic's partition count when this state was created; 0 if release 0.3 has written the state
     * @param pageEpoch   the state epoch of the last reset. A truncation keeps it, and so keeps the pages
     * @param skipped     see {@link ShareState#skipped}
     * @param attempt     null for none
     */
    record SnapshotValue(long stateEpoch, int leaderEpoch, int logEpoch, long startOffset, List<StateRange> ranges, int topicPartitions,
                         long pageEpoch, long skipped, DeadLetterAttempt attempt) {
    }

    /**
     * The value of an {@link Acknowledgement}.
     *
     * @param ranges  all that the transaction has acknowledged in this share-partition, with the delivery counts
     * @param carried what the producer's earlier transactions committed and no snapshot contains yet. This record replaces theirs in compaction
     */
    record AcknowledgementValue(long stateEpoch, String topic, List<StateRange> ranges, List<StateRange> carried) {
    }
}
