package org.milena.records;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations;

/**
 * Asks for records of a topic.
 *
 * @param committed leave out what was aborted, and stop where a transaction is open
 */
public record TopicReader(TopicOperations topics, RecordOperations records, Caller caller, String topic, boolean committed) {

    /** A record, and where it was. */
    public record Found(int partition, StoredRecord record) {

        int bytes() {
            return length(record.key()) + length(record.value()) + record.headers().stream().mapToInt(header -> length(header.value())).sum();
        }

        private static int length(byte[] content) {
            return content == null ? 0 : content.length;
        }
    }

    public CompletionStage<List<Integer>> partitions() {
        return topics.describe(caller, topic).thenApply(found -> found.partitions().stream().map(TopicOperations.Partition::index).toList());
    }

    CompletionStage<Offsets> offsets(int partition) {
        return records.offsets(caller, topic, partition);
    }

    /** @param time null for the beginning */
    public CompletionStage<Position> start(int partition, Instant time) {
        return (time == null ? offsets(partition).thenApply(Offsets::first) : records.offsetAt(caller, topic, partition, time))
                .thenApply(offset -> new Position(partition, offset, false));
    }

    CompletionStage<RecordPage> read(int partition, long from, int most) {
        return records.read(caller, new RecordQuery(topic, partition, from, most, committed));
    }
}
