package org.milena.broker.operation.tiered;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.api.operation.DisplacedStatus.Range;
import org.milena.broker.remote.DisplacedRecords;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.protocol.message.DiscardDisplacedRecordsRequestData;
import org.milena.protocol.message.ExportDisplacedRecordsRequestData;
import org.milena.protocol.message.ExportDisplacedRecordsResponseData;
import org.milena.protocol.message.ExportDisplacedRecordsResponseData.AbortedProducer;
import org.milena.protocol.message.ListDisplacedRecordsRequestData;
import org.milena.protocol.message.ListDisplacedRecordsResponseData;
import org.milena.protocol.message.ListDisplacedRecordsResponseData.DisplacedRange;
import org.milena.protocol.message.ListDisplacedRecordsResponseData.DisplacingPartition;
import org.milena.protocol.message.MessageLimits;

/** Reads and writes the messages of ListDisplacedRecords, ExportDisplacedRecords and DiscardDisplacedRecords. */
public final class DisplacedMessages {

    /** The offset of the first request of an export. */
    static final long BEGIN = -1;
    /** The next offset after the last batch. */
    private static final long END = -1;
    /** A message may quote the object store, and a string on the wire has at most 32 KB. */
    private static final int MAX_MESSAGE_CHARS = 1_500;

    /**
     * One part of an export.
     *
     * @param firstOffset the first batch may have records before it, which do not belong to the export
     * @param aborted     the aborted transactions that overlap the batches
     */
    public record Chunk(long firstOffset, long nextOffset, List<AbortedTransaction> aborted, ByteBuffer batches) {

        static final Chunk NONE = new Chunk(0, END, List.of(), ByteBuffer.allocate(0));

        public boolean isLast() {
            return nextOffset == END;
        }
    }

    private DisplacedMessages() {
    }

    /** An id as operators see it, which is also how the manifest has it. */
    static String format(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    public static ListDisplacedRecordsRequestData listRequest(String topic, List<Integer> partitions) {
        return new ListDisplacedRecordsRequestData().setTopic(topic).setPartitions(partitions);
    }

    public static ExportDisplacedRecordsRequestData exportRequest(TopicPartition partition, long id, long offset) {
        return new ExportDisplacedRecordsRequestData().setTopic(partition.topic()).setPartition(partition.partition()).setId(id).setOffset(offset);
    }

    public static DiscardDisplacedRecordsRequestData discardRequest(TopicPartition partition, long id) {
        return new DiscardDisplacedRecordsRequestData().setTopic(partition.topic()).setPartition(partition.partition()).setId(id);
    }

    static ListDisplacedRecordsResponseData listResponse(List<RemoteLogStatus> led) {
        return new ListDisplacedRecordsResponseData().setLeaders(led.stream().map(status -> new DisplacingPartition()
                .setPartition(status.partition().partition()).setDisplaced(status.displaced().stream().map(DisplacedMessages::write).toList()))
                .toList());
    }

    private static DisplacedRange write(DisplacedRecords displaced) {
        return new DisplacedRange().setId(displaced.id()).setFirstOffset(displaced.firstOffset()).setEndOffset(displaced.endOffset())
                .setBytes(displaced.bytes()).setObjects(displaced.objects()).setSinceTimestamp(displaced.sinceMs());
    }

    static ExportDisplacedRecordsResponseData exportResponse(Chunk chunk) {
        return new ExportDisplacedRecordsResponseData().setFirstOffset(chunk.firstOffset()).setNextOffset(chunk.nextOffset())
                .setBatches(chunk.batches().duplicate()).setAbortedTransactions(chunk.aborted().stream()
                        .map(each -> new AbortedProducer().setProducerId(each.producerId()).setFirstOffset(each.firstOffset())).toList());
    }

    /** The error of a request that has failed or is refused. */
    static ApiError error(Throwable failure) {
        ApiError error = ApiError.fromThrowable(failure);
        return new ApiError(error.error(), MessageLimits.truncate(error.messageWithFallback(), MAX_MESSAGE_CHARS));
    }

    /** By partition. A partition of which the broker knows nothing is absent. */
    public static Map<Integer, List<Range>> ranges(ListDisplacedRecordsResponseData response) {
        return response.leaders().stream().collect(Collectors.toMap(DisplacingPartition::partition, leader -> leader.displaced().stream()
                .map(each -> new Range(leader.partition(), format(each.id()), each.firstOffset(), each.endOffset(), each.bytes(), each.objects(),
                        Instant.ofEpochMilli(each.sinceTimestamp()))).toList()));
    }

    public static Chunk chunk(ExportDisplacedRecordsResponseData response) {
        List<AbortedTransaction> aborted = response.abortedTransactions().stream()
                .map(each -> new AbortedTransaction().setProducerId(each.producerId()).setFirstOffset(each.firstOffset())).toList();
        return new Chunk(response.firstOffset(), response.nextOffset(), aborted, response.batches());
    }
}
