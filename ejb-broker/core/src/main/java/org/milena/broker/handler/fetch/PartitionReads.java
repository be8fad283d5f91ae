package org.milena.broker.handler.fetch;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.replication.ReadableReplica;

/**
 * The partitions of a fetch request, and the result of the current read for each of them. A fetch that waits for data reads several times, and this
 * object holds no results between those reads.
 *
 * <p>Threading: confined to the connection's event loop.
 */
final class PartitionReads {

    private final List<FetchPartition> requested;
    private final int maxBytes;
    private final PartitionLookup lookup;
    private final PartitionReader reader;
    private final FetchWait wait;
    /** The index of the partition that is read first. For fairness, a session rotates its partitions; a sessionless fetch starts at a random one. */
    private final int firstIndex;
    private final ReadableReplica[] partitions;
    /** An element is null while a thread of the partition's log directory is still reading the partition. */
    private final PartitionResult[] results;
    /** The index of the partition marked by {@link #markSizeLimitExempt} in the current read, or -1. */
    private int sizeLimitExemptIndex;
    private boolean anySkipped;

    /** @param firstIndex the index in {@code requested} of the partition that is read first */
    PartitionReads(List<FetchPartition> requested, int firstIndex, int maxBytes, PartitionLookup lookup, PartitionReader reader, FetchWait wait) {
        this.requested = requested;
        this.maxBytes = maxBytes;
        this.lookup = lookup;
        this.reader = reader;
        this.wait = wait;
        this.firstIndex = firstIndex;
        this.partitions = new ReadableReplica[requested.size()];
        this.results = new PartitionResult[requested.size()];
    }

    /**
     * Begins a read of all partitions, and reads those that this thread can serve without copying.
     *
     * @return the indexes of the partitions that must be copied by {@link CopyingReads}, in read order; null if there are none
     */
    List<Integer> readWithoutCopying() {
        sizeLimitExemptIndex = -1;
        anySkipped = false;
        int remaining = maxBytes;
        boolean minOneBatch = true;
        List<Integer> toCopy = null;
        // Set if it is the turn of remote records to come first. The later partitions are then copied too, or they would take all the room.
        boolean isRemoteFirst = false;
        for (int turn = 0; turn < results.length; turn++) {
            int i = (firstIndex + turn) % results.length;
            FetchPartition fetchPartition = requested.get(i);
            ReadableReplica partition;
            try {
                partition = lookup.find(fetchPartition);
            } catch (ApiException e) {
                results[i] = PartitionResult.failed(e);
                continue;
            }
            wait.replacePartition(partitions[i], partition);
            partitions[i] = partition;
            int preferredReplica = lookup.preferredReadReplica(partition, fetchPartition);
            if (!reader.follows() && lookup.replicas().isRestoring(partition.log().topicId())) {
                results[i] = PartitionResult.RESTORING;
            } else if (preferredReplica >= 0) {
                results[i] = PartitionReader.elsewhere(partition, preferredReplica); // no records; redirects the consumer to that replica
            } else if (fetchPartition.late()) { // a read for an earlier fetch has timed out and is still running
                results[i] = PartitionReader.nothing(partition); // a result without records
            } else if (!reader.touchesDisk(partition, fetchPartition)
                    || !isRemoteFirst && partition.inContext() && !partition.log().directory().filesScarce()
                    && !reader.isRemote(partition, fetchPartition)) {
                // No disk access is needed, or this thread may block on the partition's disk and a file descriptor can be spared.
                results[i] = reader.read(partition, fetchPartition, Math.max(0, Math.min(fetchPartition.maxBytes(), remaining)), minOneBatch);
                remaining -= results[i].bytes();
                minOneBatch &= results[i].bytes() == 0;
            } else {
                toCopy = toCopy == null ? new ArrayList<>() : toCopy;
                toCopy.add(i);
                isRemoteFirst |= minOneBatch && reader.isRemote(partition, fetchPartition);
            }
        }
        return toCopy;
    }

    /** Returns the number of partitions. The parameter {@code i} of the other methods is an index into the list of requested partitions. */
    int size() {
        return results.length;
    }

    FetchPartition requestedPartition(int i) {
        return requested.get(i);
    }

    /** Returns the replica that the latest successful lookup found, or null if there has been none. */
    ReadableReplica partition(int i) {
        return partitions[i];
    }

    ReadableReplica[] partitions() {
        return partitions;
    }

    PartitionReader reader() {
        return reader;
    }

    PartitionResult result(int i) {
        return results[i];
    }

    void setResult(int i, PartitionResult result) {
        results[i] = result;
    }

    /**
     * Gives this partition a result without records, although it has some. A later fetch serves the partition, because a session moves the partitions
     * that were served to the end of its order.
     */
    void skip(int i) {
        results[i] = PartitionReader.nothing(partitions[i]);
        anySkipped = true;
    }

    /**
     * Marks the partition that a thread of another log directory reads with the right to exceed the size limits by returning one batch of any size.
     * The fetch session counts that partition as served and moves it to the end of its order, even if the read fails or returns nothing.
     */
    void markSizeLimitExempt(int i) {
        sizeLimitExemptIndex = i;
    }

    boolean isSizeLimitExempt(int i) {
        return i == sizeLimitExemptIndex;
    }

    /** Returns how many more bytes the response may hold in addition to the results so far. */
    int remainingBytes() {
        return maxBytes - bytes();
    }

    boolean hasNoRecords() {
        return bytes() == 0;
    }

    int bytes() {
        int bytes = 0;
        for (PartitionResult result : results) {
            bytes += result == null ? 0 : result.bytes();
        }
        return bytes;
    }

    /** Returns whether the response should be sent now, because the results are large enough or waiting would not add to them. */
    boolean canComplete(int minBytes) {
        long bytes = 0;
        boolean truncated = anySkipped;
        for (PartitionResult result : results) {
            // An error, a diverging epoch or a redirect to another replica. One of remote storage waits, or the client would retry without pause.
            if (result.isUrgent() && result.remote() == null && result != PartitionResult.RESTORING) {
                return true;
            }
            bytes += result.bytes();
            truncated |= result.more(); // the partition has more records than fitted
        }
        // If a size limit has cut the results short, waiting would not add to them, even if they are smaller than minBytes.
        return requested.isEmpty() || bytes >= Math.min(minBytes, maxBytes) || truncated && bytes > 0;
    }

    /** The downloads from remote storage that the results are waiting for. */
    List<RemotePendingException> downloads() {
        List<RemotePendingException> downloads = List.of();
        for (PartitionResult result : results) {
            if (result.remote() instanceof RemotePendingException pending) {
                downloads = downloads.isEmpty() ? new ArrayList<>() : downloads;
                downloads.add(pending);
            }
        }
        return downloads;
    }

    /** Whether the response would give the client neither records nor anything else to act on. */
    boolean isEmpty() {
        return hasNoRecords() && Stream.of(results).noneMatch(PartitionResult::isUrgent);
    }

    /** Transfers the result to the caller. The slot is cleared because a hung disk read keeps this object reachable, and would retain the records. */
    PartitionResult take(int i) {
        PartitionResult result = results[i];
        results[i] = null;
        return result;
    }

    /** Releases the results of a read that produces no response. */
    void release() {
        for (int i = 0; i < results.length; i++) {
            if (results[i] != null) {
                results[i].release();
                results[i] = null;
            }
        }
    }
}
