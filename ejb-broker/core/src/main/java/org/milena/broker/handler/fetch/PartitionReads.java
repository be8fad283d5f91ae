package org.milena.broker.handler.fetch;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.milena.broker.replication.ReadableReplica;

/**
 * The partitions that a fetch wants, and what the read under way gave of each. Between two reads it holds no results.
 *
 * <p>Threading: belongs to the connection's event loop.
 */
final class PartitionReads {

    private final List<FetchPartition> wanted;
    private final int maxBytes;
    private final PartitionLookup lookup;
    private final PartitionReader reader;
    private final FetchWait wait;
    /** Who is read first. A session keeps its partitions in the order of their turns; without one chance is as fair. */
    private final int first;
    private final ReadableReplica[] partitions;
    /** Null where a directory still reads. */
    private final PartitionResult[] results;
    private int favoured;
    private boolean leftOut;

    /** @param first the index in {@code wanted} of the partition that is served first */
    PartitionReads(List<FetchPartition> wanted, int first, int maxBytes, PartitionLookup lookup, PartitionReader reader, FetchWait wait) {
        this.wanted = wanted;
        this.maxBytes = maxBytes;
        this.lookup = lookup;
        this.reader = reader;
        this.wait = wait;
        this.first = first;
        this.partitions = new ReadableReplica[wanted.size()];
        this.results = new PartitionResult[wanted.size()];
    }

    /**
     * Begins a read of all partitions: takes what this thread may read itself.
     *
     * @return the indexes of those that have to be copied, in their order; null when there are none
     */
    List<Integer> readInPlace() {
        favoured = -1;
        leftOut = false;
        int remaining = maxBytes;
        boolean minOneBatch = true;
        List<Integer> toCopy = null;
        for (int turn = 0; turn < results.length; turn++) {
            int i = (first + turn) % results.length;
            FetchPartition want = wanted.get(i);
            ReadableReplica partition;
            try {
                partition = lookup.find(want);
            } catch (ApiException e) {
                results[i] = PartitionResult.failed(e);
                continue;
            }
            wait.follow(partitions[i], partition);
            partitions[i] = partition;
            int nearer = lookup.nearer(partition, want);
            if (nearer >= 0) {
                results[i] = PartitionReader.elsewhere(partition, nearer);
            } else if (want.late()) {
                results[i] = PartitionReader.nothing(partition);
            } else if (!reader.touchesDisk(partition, want) || partition.inContext() && !partition.log().directory().filesScarce()) {
                results[i] = reader.read(partition, want, Math.max(0, Math.min(want.maxBytes(), remaining)), minOneBatch);
                remaining -= results[i].bytes();
                minOneBatch &= results[i].bytes() == 0;
            } else {
                toCopy = toCopy == null ? new ArrayList<>() : toCopy;
                toCopy.add(i);
            }
        }
        return toCopy;
    }

    int size() {
        return results.length;
    }

    FetchPartition wanted(int i) {
        return wanted.get(i);
    }

    /** As found by the last read; null where there was none yet. */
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

    /** Answers without this partition, which has something to read: its turn comes, as those that had theirs go to the end of the queue. */
    void leaveOut(int i) {
        results[i] = PartitionReader.nothing(partitions[i]);
        leftOut = true;
    }

    /** The partition that may have a batch of any size from another directory, while the others get what it leaves. */
    void favour(int i) {
        favoured = i;
    }

    boolean favoured(int i) {
        return i == favoured;
    }

    /** Bytes that there is room for beside the results so far. */
    int room() {
        return maxBytes - bytes();
    }

    boolean empty() {
        return bytes() == 0;
    }

    int bytes() {
        int bytes = 0;
        for (PartitionResult result : results) {
            bytes += result == null ? 0 : result.bytes();
        }
        return bytes;
    }

    /** True when the client should have the results now: they are enough, or to wait brings no more. */
    boolean suffice(int minBytes) {
        long bytes = 0;
        boolean more = leftOut;
        for (PartitionResult result : results) {
            if (result.isUrgent()) {
                return true;
            }
            bytes += result.bytes();
            more |= result.more();
        }
        // Where a limit holds something back, to wait brings no more, even if the client wants more at least.
        return wanted.isEmpty() || bytes >= Math.min(minBytes, maxBytes) || more && bytes > 0;
    }

    /** The result belongs to the caller: a read that hangs keeps this object, but not what the client is sent. */
    PartitionResult take(int i) {
        PartitionResult result = results[i];
        results[i] = null;
        return result;
    }

    /** Ends a read without an answer. */
    void release() {
        for (int i = 0; i < results.length; i++) {
            if (results[i] != null) {
                results[i].release();
                results[i] = null;
            }
        }
    }
}
