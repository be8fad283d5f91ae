package org.milena.broker.share;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.milena.broker.log.LogRead;
import org.milena.broker.replication.Partition;

/**
 * Reads the log for the fetches of one share-partition and acquires records batch by batch. Offsets without a record to deliver are finished on the
 * way: markers, gaps between batches, and aborted records under {@code read_committed}.
 *
 * <p>Fetches read one at a time, so that each gets consecutive batches. Only threads of the log directory wait for that.
 */
final class ShareReader {

    /** A response ends rather than include more than this of batches in which it has acquired nothing. */
    private static final int MAX_UNUSED_BYTES = 64 * 1024;

    private final SharePartition share;

    ShareReader(SharePartition share) {
        this.share = share;
    }

    /** See {@link SharePartition#read}. */
    synchronized AcquiredBatches read(Acquisition acquisition, int maxBytes, boolean minOneBatch, boolean readCommitted) {
        Partition partition = share.partition();
        long bound = readCommitted ? partition.lastStableOffset() : partition.highWatermark();
        long offset = share.nextOffset(bound);
        if (offset >= bound) {
            return null;
        }
        LogRead read = null;
        AcquiredBatches batches = null;
        try {
            read = partition.log().read(offset, maxBytes, bound, minOneBatch);
            if (read.sizeInBytes() == 0 && !read.more()) {
                share.foundNoBatch(offset, bound);
            }
            List<AbortedTransaction> aborted = readCommitted ? partition.log().abortedTransactions(offset, read, bound) : List.of();
            batches = scan(acquisition, read, offset, bound, new AbortedProducers(aborted));
            return batches;
        } catch (OffsetOutOfRangeException e) {
            return null; // The log start offset has just advanced. The next attempt begins there.
        } catch (IOException e) {
            throw new KafkaStorageException("Cannot read " + partition.topicPartition() + " at offset " + offset + ": " + e.getMessage(), e);
        } finally {
            if (batches == null && read != null) {
                read.release();
                if (acquisition.count() > 0) {
                    share.undo(acquisition);
                }
            }
        }
    }

    private AcquiredBatches scan(Acquisition acquisition, LogRead read, long offset, long bound, AbortedProducers aborted) throws IOException {
        BatchScanner batch = new BatchScanner(read, offset);
        long nowMs = share.now();
        long expected = offset;
        int start = -1;
        int end = 0;
        long usedBytes = 0;
        int unusedBytes = 0;
        while (!acquisition.isComplete() && unusedBytes <= MAX_UNUSED_BYTES && batch.next()) {
            if (batch.lastOffset() >= bound) {
                throw batch.corrupt();
            }
            if (batch.firstOffset() > expected) {
                share.skip(expected, batch.firstOffset() - 1);
            }
            expected = batch.lastOffset() + 1;
            int before = acquisition.count();
            if (aborted.includes(batch) || batch.isControl()) {
                share.skip(batch.firstOffset(), batch.lastOffset());
            } else {
                share.acquire(acquisition, batch.firstOffset(), batch.lastOffset(), nowMs);
            }
            int acquired = acquisition.count() - before;
            if (acquired > 0) {
                start = start < 0 ? batch.position() : start;
                end = batch.position() + batch.size();
                usedBytes += batch.isPlain() ? (long) batch.size() * acquired / (batch.lastOffset() - batch.firstOffset() + 1) : batch.size();
            } else if (start >= 0) {
                unusedBytes += batch.size();
            }
        }
        return start < 0 ? null : new AcquiredBatches(read, start, end - start, usedBytes, acquisition.ranges());
    }

    /** The producers whose current transaction is aborted, at the position of a scan. */
    private static final class AbortedProducers {

        private final Deque<AbortedTransaction> ahead = new ArrayDeque<>(0);
        private final Set<Long> current = new HashSet<>();

        AbortedProducers(List<AbortedTransaction> transactions) {
            if (!transactions.isEmpty()) {
                transactions.stream().sorted(Comparator.comparingLong(AbortedTransaction::firstOffset)).forEach(ahead::add);
            }
        }

        /** Must be called for every batch, in order. */
        boolean includes(BatchScanner batch) {
            while (!ahead.isEmpty() && ahead.peek().firstOffset() <= batch.lastOffset()) {
                current.add(ahead.poll().producerId());
            }
            if (current.isEmpty() || !batch.isTransactional()) {
                return false;
            }
            return batch.isControl() ? current.remove(batch.producerId()) : current.contains(batch.producerId());
        }
    }
}
