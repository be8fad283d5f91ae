package org.milena.broker.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A consumer that fetches one partition from offset 0, and checks every entry that it receives against the {@link ClusterHistory}. */
final class SimConsumer {

    /** The last version that identifies topics by name. */
    private static final int FETCH_VERSION = 12;

    private final SimClient client;
    private final ClusterHistory history;
    private final TopicPartition partition;
    private final IsolationLevel isolation;
    private long position;
    private int maxBytes = 1 << 20;

    SimConsumer(SimClient client, ClusterHistory history, TopicPartition partition, IsolationLevel isolation) {
        this.client = client;
        this.history = history;
        this.partition = partition;
        this.isolation = isolation;
    }

    boolean hasReadAll() {
        return position == history.of(partition).committed().size();
    }

    void seek(long offset, int partitionMaxBytes) {
        position = offset;
        maxBytes = partitionMaxBytes;
    }

    /** Sends a Fetch request, even if an earlier one is still in flight. */
    void poll() {
        long offset = position;
        FetchRequestData request = new FetchRequestData().setIsolationLevel(isolation.id()).setTopics(List.of(new FetchTopic()
                .setTopic(partition.topic()).setPartitions(List.of(new FetchPartition().setPartition(partition.partition()).setFetchOffset(offset)
                        .setPartitionMaxBytes(maxBytes)))));
        client.send(client.leader(partition), FETCH_VERSION, () -> request, FetchResponseData.class,
                response -> handlePartitionData(offset, response.responses().get(0).partitions().get(0)), () -> { });
    }

    private void handlePartitionData(long offset, PartitionData data) {
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
            position = Math.max(position, offset + 1);
            history.checkLater(() -> history.of(partition).onOutOfRange(offset));
        } else if (data.records() instanceof MemoryRecords records && records.sizeInBytes() > 0) {
            List<LogEntry> entries = LogEntry.of(records);
            position = Math.max(position, entries.get(entries.size() - 1).offset() + 1);
            history.checkLater(() -> check(entries, data));
            history.checkLater(() -> Invariant.DURABILITY.check(entries.get(0).offset() <= offset,
                    () -> "a fetch from offset " + offset + " of " + partition + " skips to " + entries.get(0)));
        }
    }

    private void check(List<LogEntry> entries, PartitionData data) {
        Map<Long, Long> lastAbortOffsets = new HashMap<>();
        for (LogEntry entry : entries) {
            history.of(partition).onFetched(entry);
            if (entry.kind() == LogEntry.Kind.ABORT) {
                lastAbortOffsets.put(entry.producerId(), entry.offset());
            } else if (entry.kind() == LogEntry.Kind.TRANSACTIONAL && isolation == IsolationLevel.READ_COMMITTED) {
                long lastAbortOffset = lastAbortOffsets.getOrDefault(entry.producerId(), -1L);
                history.transactions.onFetched(entry,
                        data.abortedTransactions().stream().anyMatch(aborted -> aborted.producerId() == entry.producerId()
                        && aborted.firstOffset() > lastAbortOffset && aborted.firstOffset() <= entry.offset()));
            }
        }
    }
}
