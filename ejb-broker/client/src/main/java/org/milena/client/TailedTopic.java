package org.milena.client;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * The tails of one topic in a {@link TailFetcher}, and what they share: the topic's leaders and high watermarks. It decodes a response
 * once for all tails that can use it. Used by the fetcher's thread.
 */
final class TailedTopic {

    private static final Logger LOG = System.getLogger(TailedTopic.class.getName());

    /** How soon new partitions are found. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A partition counts as active for so long after its latest record. */
    private static final long ACTIVE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static final long REQUEST_MS = 5_000;

    /**
     * An offset that at least one tail needs.
     *
     * @param behind whether the partition is known to have records there
     * @param active whether the partition has had records lately
     */
    record Demand(TailedTopic topic, PartitionId id, int leader, long offset, boolean behind, boolean active) {
    }

    /** What is known of a partition. */
    private static final class Partition {

        private long highWatermark;
        private long activeUntilNanos = System.nanoTime();
    }

    private final Cluster cluster;
    private final List<TopicTail> tails = new ArrayList<>();
    private final List<Partition> partitions = new ArrayList<>();
    private Topic topic;
    private long refreshAtNanos;
    /** The earliest refresh or retry, as of the latest call of {@link #demands}. */
    private long dueNanos;

    TailedTopic(Cluster cluster, Topic topic) {
        this.cluster = cluster;
        this.topic = topic;
        update(topic);
    }

    void add(TopicTail tail) {
        if (tail.topic().loadedNanos() - topic.loadedNanos() > 0) {
            update(tail.topic());
        }
        tail.follow(topic);
        tails.add(tail);
    }

    /** Returns whether any tail is left. */
    boolean removeClosedTails() {
        tails.removeIf(TopicTail::isClosed);
        return !tails.isEmpty();
    }

    /** Describes the topic if that is due. Returns false if no broker has responded, which the fetches report if it concerns them too. */
    boolean refresh(Cluster describer) {
        if (refreshAtNanos - System.nanoTime() > 0) {
            return true;
        }
        try {
            update(describer.describe(topic.name(), Deadline.after(REQUEST_MS)));
            return true;
        } catch (ClientException e) {
            refreshAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ClientConfig.MAX_BACKOFF_MS);
            if (e.error() == Errors.NETWORK_EXCEPTION) {
                return false;
            }
            for (int index = 0; index < topic.partitions(); index++) {
                failed(tails, index, e);
            }
            return true;
        }
    }

    private void update(Topic current) {
        if (!current.id().equals(topic.id())) {
            partitions.clear();
        }
        topic = current;
        refreshAtNanos = current.loadedNanos() + REFRESH_NANOS;
        while (partitions.size() < current.partitions()) {
            partitions.add(new Partition());
        }
        for (TopicTail tail : tails) {
            tail.follow(current);
        }
    }

    /** Adds the tails that have room to the set, and returns what they need. */
    Set<Demand> demands(Set<TopicTail> withRoom) {
        Set<Demand> demands = new HashSet<>();
        long nowNanos = System.nanoTime();
        dueNanos = refreshAtNanos;
        for (TopicTail tail : tails) {
            if (!tail.listener().hasRoom()) {
                continue;
            }
            withRoom.add(tail);
            for (int index = 0; index < topic.partitions(); index++) {
                long retryAtNanos = tail.partition(index).retryAtNanos();
                if (retryAtNanos - nowNanos > 0) {
                    dueNanos = earlier(dueNanos, retryAtNanos);
                    continue;
                }
                try {
                    demands.add(demand(index, tail.partition(index).nextOffset(), nowNanos));
                } catch (ClientException noLeader) {
                    failed(List.of(tail), index, noLeader);
                }
            }
        }
        return demands;
    }

    private Demand demand(int index, long offset, long nowNanos) throws ClientException {
        Partition partition = partitions.get(index);
        return new Demand(this, new PartitionId(topic.id(), index), PartitionLeaders.leader(topic, index), offset, offset < partition.highWatermark,
                partition.activeUntilNanos - nowNanos > 0);
    }

    /** The time until a refresh or a retry is due. */
    long nanosUntilDue() {
        return earlier(dueNanos, refreshAtNanos) - System.nanoTime();
    }

    private static long earlier(long nanos, long otherNanos) {
        return nanos - otherNanos < 0 ? nanos : otherNanos;
    }

    /**
     * Passes a partition's response to the tails that need an offset from the demanded one on.
     *
     * @param hasRoom whether a tail takes records now
     */
    void read(Demand demand, PartitionData data, Predicate<TopicTail> hasRoom, long sentNanos) {
        if (!isCurrent(demand)) {
            return;
        }
        try {
            if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                skipMissing(demand);
                return;
            }
            FetchedBatches batches = FetchRequests.batches(topic.name(), demand.offset(), data);
            int index = demand.id().partition();
            List<TailPartition> readers = new ArrayList<>();
            for (TopicTail tail : tails) {
                long next = tail.partition(index).nextOffset();
                if (next >= demand.offset() && next <= batches.nextOffset() && hasRoom.test(tail)) {
                    readers.add(tail.partition(index));
                }
            }
            if (!readers.isEmpty()) {
                feed(batches, readers, data.highWatermark(), sentNanos);
            }
            Partition partition = partitions.get(index);
            partition.highWatermark = data.highWatermark();
            if (batches.nextOffset() > demand.offset()) {
                partition.activeUntilNanos = System.nanoTime() + ACTIVE_NANOS;
            }
        } catch (ClientException e) {
            failed(demand, e);
        }
    }

    private void feed(FetchedBatches batches, List<TailPartition> readers, long highWatermark, long sentNanos) throws ClientException {
        long nowNanos = System.nanoTime();
        batches.onMarker(marker -> {
            boolean committed = isCommit(marker);
            readers.forEach(reader -> reader.marker(marker.baseOffset(), marker.producerId(), committed, nowNanos));
        });
        try {
            for (ConsumedRecord record = batches.next(); record != null; record = batches.next()) {
                for (TailPartition reader : readers) {
                    reader.read(record, batches.transactionalProducerId(), nowNanos);
                }
            }
        } catch (IOException e) {
            readers.forEach(TailPartition::release);
            throw ClientException.refused(e.getMessage(), Errors.INVALID_RECORD);
        }
        readers.forEach(reader -> reader.endOfResponse(batches.nextOffset(), highWatermark, sentNanos));
    }

    /** Compaction empties a marker only after it has removed all records of its transaction. */
    private static boolean isCommit(RecordBatch marker) {
        Iterator<Record> records = marker.iterator();
        return records.hasNext() && ControlRecordType.parse(records.next().key()) == ControlRecordType.COMMIT;
    }

    /** Retention has overtaken the tails at this offset, or the log has been truncated. */
    private void skipMissing(Demand demand) throws ClientException {
        int index = demand.id().partition();
        long from = demand.offset();
        long start = listOffset(demand, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        long next = start > from ? start : Math.min(from, listOffset(demand, ListOffsetsRequest.LATEST_TIMESTAMP));
        if (next == from) {
            throw ClientException.of("Offset " + from + " of " + topic.name() + "-" + index + " is not available yet", Errors.OFFSET_NOT_AVAILABLE);
        }
        for (TopicTail tail : tailsOf(demand)) {
            tail.partition(index).continueAt(next, System.nanoTime());
            if (next > from) {
                tail.listener().failed(ClientException.refused("Offsets " + from + " to " + (next - 1) + " of " + topic.name() + "-" + index
                        + " were deleted before they were read", Errors.OFFSET_OUT_OF_RANGE));
            }
        }
    }

    private long listOffset(Demand demand, long timestamp) throws ClientException {
        Deadline deadline = Deadline.after(REQUEST_MS);
        return GroupOffsets.list(cluster.node(demand.leader(), deadline), timestamp, IsolationLevel.READ_UNCOMMITTED, topic.name(),
                demand.id().partition(), deadline);
    }

    /** Tails at other offsets go on, because the cause may be a damaged batch or remote storage. */
    void failed(Demand demand, ClientException cause) {
        if (isCurrent(demand)) {
            failed(tailsOf(demand), demand.id().partition(), cause);
        }
    }

    /** These tails fetch the partition again after a backoff and a refresh. */
    private void failed(List<TopicTail> affected, int index, ClientException cause) {
        if (!affected.isEmpty() && tails.stream().allMatch(tail -> tail.outage() == null)) {
            LOG.log(Level.WARNING, "Topic " + topic.name() + " cannot be read, which is retried: " + cause.getMessage());
        }
        long nowNanos = System.nanoTime();
        for (TopicTail tail : affected) {
            tail.partition(index).failed(cause, cluster.config(), nowNanos);
            refreshAtNanos = earlier(refreshAtNanos, tail.partition(index).retryAtNanos());
            tail.listener().failed(cause);
        }
    }

    private List<TopicTail> tailsOf(Demand demand) {
        return tails.stream().filter(tail -> !tail.isClosed() && tail.partition(demand.id().partition()).nextOffset() == demand.offset()).toList();
    }

    /** False for a late response that concerns a topic which this one has replaced, or whose tails are all closed. */
    private boolean isCurrent(Demand demand) {
        boolean described = demand.id().partition() < topic.partitions(); // a broker with older metadata may list fewer partitions
        return demand.id().topic().equals(topic.id()) && described && !tails.isEmpty();
    }
}
