package org.milena.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;

/**
 * A reader of the committed records that are appended to a topic after it was created, without a group. A partition that is added later is read from
 * its start, and so is a topic that replaces this one. An open transaction does not hide later records: see {@link TailPartition}.
 *
 * <p>It has no thread and no connection. A {@link TailFetcher} feeds it, and calls its listener. The public methods are for any thread.
 */
public final class TopicTail {

    /** The partitions share this limit on the records of open transactions, and an equal one on those that wait behind them. */
    private static final long MAX_HELD_BYTES = 32 << 20;

    private static final long MIN_PARTITION_BYTES = 1 << 20;

    /** Takes the records, on the thread that polls. It must not block. */
    public interface Listener {

        /** Whether more records should be fetched for it. When this becomes true, it calls {@link TailFetcher#wake}. */
        boolean hasRoom();

        /** Null if the record is not wanted. A sender's order is kept among the records of one destination. */
        String destinationOf(ConsumedRecord record);

        void read(Uuid topicId, ConsumedRecord record);

        /** Reading is retried, and goes on behind records that were deleted before they were read. */
        void failed(ClientException cause);
    }

    /** Whether the listener has the records below certain offsets. The constants are in ascending order. */
    public enum Progress {
        /** Some are not read yet, or wait for their turn. */
        BEHIND,
        /** It lacks only those of open transactions. */
        UNDECIDED,
        COMPLETE
    }

    private final PartitionLeaders leaders;
    private final Listener listener;
    private Topic topic;
    private volatile List<TailPartition> partitions = List.of();
    private volatile boolean closed;

    /** Finds the topic's end. Nothing is read until this is {@linkplain TailFetcher#add added} to a fetcher. */
    public TopicTail(Cluster cluster, String topicName, Listener listener) throws ClientException {
        this.leaders = new PartitionLeaders(cluster, topicName);
        this.listener = listener;
        cluster.forget(topicName);
        this.topic = leaders.describe();
        addPartitions(endOffsets(topic));
    }

    /** Asks for the high watermark of each partition. */
    public Map<Integer, Long> endOffsets() throws ClientException {
        return endOffsets(leaders.describe());
    }

    private Map<Integer, Long> endOffsets(Topic described) throws ClientException {
        Map<Integer, Long> ends = new HashMap<>();
        for (int partition = 0; partition < described.partitions(); partition++) {
            ends.put(partition, leaders.endOffset(partition, IsolationLevel.READ_UNCOMMITTED));
        }
        return ends;
    }

    /** @param ends a result of {@link #endOffsets} */
    public Progress progress(String destination, Map<Integer, Long> ends) {
        List<TailPartition> known = partitions;
        Progress least = Progress.COMPLETE;
        for (Map.Entry<Integer, Long> end : ends.entrySet()) {
            if (end.getValue() > 0) {
                Progress progress = end.getKey() < known.size() ? known.get(end.getKey()).progress(destination, end.getValue()) : Progress.BEHIND;
                least = progress.compareTo(least) < 0 ? progress : least;
            }
        }
        return least;
    }

    /** Why a partition cannot be read at present; null if all can. */
    public ClientException outage() {
        for (TailPartition partition : partitions) {
            ClientException failure = partition.failure();
            if (failure != null) {
                return failure;
            }
        }
        return null;
    }

    /** The listener may still be called for a response that is being read. */
    public void close() {
        closed = true;
    }

    // ---- for the fetcher's thread

    boolean isClosed() {
        return closed;
    }

    Listener listener() {
        return listener;
    }

    Topic topic() {
        return topic;
    }

    TailPartition partition(int index) {
        return partitions.get(index);
    }

    /** Adapts to a description that is not older than its own. */
    void follow(Topic current) {
        if (!current.id().equals(topic.id())) {
            partitions = List.of();
        }
        topic = current;
        addPartitions(Map.of());
    }

    private void addPartitions(Map<Integer, Long> starts) {
        Uuid topicId = topic.id();
        List<TailPartition> all = new ArrayList<>(partitions);
        while (all.size() < topic.partitions()) {
            long maxBytes = Math.max(MIN_PARTITION_BYTES, MAX_HELD_BYTES / topic.partitions());
            all.add(new TailPartition(starts.getOrDefault(all.size(), 0L), maxBytes, listener::destinationOf,
                    record -> listener.read(topicId, record), System.nanoTime()));
        }
        partitions = List.copyOf(all);
    }
}
