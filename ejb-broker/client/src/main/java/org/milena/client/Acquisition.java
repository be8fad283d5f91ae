package org.milena.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.TaggedFields;

/**
 * What a ShareFetch response has acquired in one partition. The batches may contain records that were not acquired, and the acquired ranges may
 * contain offsets without a record.
 *
 * @param records the records to deliver, in offset order
 * @param locks   cover every acquired offset: the records, the gaps, and what could not be read
 * @param failure why some offsets could not be read, or null. Their locks are released after a pause
 */
record Acquisition(List<AcquiredRecord> records, List<RecordLock> locks, Throwable failure) {

    private static final long UNREADABLE_RELEASE_MS = 1_000;

    static Acquisition read(RecordLock.Holder holder, TopicIdPartition partition, PartitionData data) {
        List<AcquiredRecords> ranges = data.acquiredRecords().stream().sorted(Comparator.comparingLong(AcquiredRecords::firstOffset)).toList();
        Reader reader = new Reader(holder, partition, data.records() instanceof MemoryRecords records ? records : MemoryRecords.EMPTY);
        ranges.forEach(reader::read);
        if (TaggedFields.has(data, PrivateAcknowledgeTypes.TAKES_EXPIRED_TAG)) {
            reader.locks.forEach(RecordLock::allowExpiry);
        }
        return new Acquisition(reader.records, reader.locks, reader.failure);
    }

    /** Walks through the batches once, range by range. */
    private static final class Reader {

        private final RecordLock.Holder holder;
        private final TopicIdPartition partition;
        private final MemoryRecords fetched;
        private final List<AcquiredRecord> records = new ArrayList<>();
        private final List<RecordLock> locks = new ArrayList<>();
        private FetchedBatches batches;
        private ConsumedRecord current;
        private Throwable failure;
        /** Of the current range. */
        private boolean follows;

        private Reader(RecordLock.Holder holder, TopicIdPartition partition, MemoryRecords fetched) {
            this.holder = holder;
            this.partition = partition;
            this.fetched = fetched;
        }

        private void read(AcquiredRecords range) {
            follows = TaggedFields.has(range, PrivateAcknowledgeTypes.FOLLOWER_TAG);
            long offset = range.firstOffset();
            while (offset <= range.lastOffset()) {
                ConsumedRecord record = recordFrom(offset);
                if (failure != null) {
                    lock(offset, range.lastOffset()).releaseAfter(UNREADABLE_RELEASE_MS);
                    return;
                }
                long next = record == null ? range.lastOffset() + 1 : Math.min(record.offset(), range.lastOffset() + 1);
                if (next > offset) {
                    lock(offset, next - 1).skip();
                } else {
                    next = Math.min(record.next(), range.lastOffset() + 1);
                    records.add(new AcquiredRecord(within(record, offset, next), range.deliveryCount(), lock(offset, next - 1)));
                }
                offset = next;
            }
        }

        /** The first record that ends after this offset; null if there is none. The broker has left out aborted records. */
        private ConsumedRecord recordFrom(long offset) {
            try {
                if (batches == null && failure == null) {
                    batches = new FetchedBatches(partition.topic(), partition.partition(), offset, fetched, List.of());
                    current = batches.next();
                }
                while (failure == null && current != null && current.next() <= offset) {
                    current = batches.next();
                }
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                failure = e;
            }
            return current;
        }

        /** An unreadable batch is one record with many offsets, of which only some may be acquired. */
        private static ConsumedRecord within(ConsumedRecord record, long offset, long next) {
            return record.offset() == offset && record.next() == next ? record : new ConsumedRecord(record.topic(), record.partition(), offset, next,
                    record.timestamp(), record.key(), record.value(), record.headers(), record.damage());
        }

        private RecordLock lock(long firstOffset, long lastOffset) {
            RecordLock lock = new RecordLock(holder, partition, firstOffset, lastOffset, follows);
            locks.add(lock);
            return lock;
        }
    }
}
