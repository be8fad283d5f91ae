package org.milena.broker.operation.tiered;

import static org.milena.protocol.schema.DisplacedRecordSchemas.ABORTED;
import static org.milena.protocol.schema.DisplacedRecordSchemas.BATCHES;
import static org.milena.protocol.schema.DisplacedRecordSchemas.BYTES;
import static org.milena.protocol.schema.DisplacedRecordSchemas.DISCARD_REQUEST;
import static org.milena.protocol.schema.DisplacedRecordSchemas.DISCARD_RESPONSE;
import static org.milena.protocol.schema.DisplacedRecordSchemas.DISPLACED;
import static org.milena.protocol.schema.DisplacedRecordSchemas.END;
import static org.milena.protocol.schema.DisplacedRecordSchemas.END_OFFSET;
import static org.milena.protocol.schema.DisplacedRecordSchemas.ERROR;
import static org.milena.protocol.schema.DisplacedRecordSchemas.EXPORT_REQUEST;
import static org.milena.protocol.schema.DisplacedRecordSchemas.EXPORT_RESPONSE;
import static org.milena.protocol.schema.DisplacedRecordSchemas.FIRST_OFFSET;
import static org.milena.protocol.schema.DisplacedRecordSchemas.ID;
import static org.milena.protocol.schema.DisplacedRecordSchemas.LEADERS;
import static org.milena.protocol.schema.DisplacedRecordSchemas.LIST_REQUEST;
import static org.milena.protocol.schema.DisplacedRecordSchemas.LIST_RESPONSE;
import static org.milena.protocol.schema.DisplacedRecordSchemas.MESSAGE;
import static org.milena.protocol.schema.DisplacedRecordSchemas.NEXT_OFFSET;
import static org.milena.protocol.schema.DisplacedRecordSchemas.OBJECTS;
import static org.milena.protocol.schema.DisplacedRecordSchemas.OFFSET;
import static org.milena.protocol.schema.DisplacedRecordSchemas.PARTITION;
import static org.milena.protocol.schema.DisplacedRecordSchemas.PARTITIONS;
import static org.milena.protocol.schema.DisplacedRecordSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.DisplacedRecordSchemas.SINCE;
import static org.milena.protocol.schema.DisplacedRecordSchemas.TOPIC;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.api.operation.DisplacedStatus.Range;
import org.milena.broker.remote.DisplacedRecords;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** Reads and writes the messages of ListDisplacedRecords, ExportDisplacedRecords and DiscardDisplacedRecords. */
public final class DisplacedMessages {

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

    public static StructMessage listRequest(String topic, List<Integer> partitions) {
        return new StructMessage(PrivateApiKey.LIST_DISPLACED_RECORDS,
                new Struct(LIST_REQUEST).set(TOPIC.name, topic).set(PARTITIONS.name, partitions.toArray()));
    }

    public static StructMessage exportRequest(TopicPartition partition, long id, long offset) {
        return new StructMessage(PrivateApiKey.EXPORT_DISPLACED_RECORDS, request(EXPORT_REQUEST, partition, id).set(OFFSET.name, offset));
    }

    public static StructMessage discardRequest(TopicPartition partition, long id) {
        return new StructMessage(PrivateApiKey.DISCARD_DISPLACED_RECORDS, request(DISCARD_REQUEST, partition, id));
    }

    private static Struct request(Schema schema, TopicPartition partition, long id) {
        return new Struct(schema).set(TOPIC.name, partition.topic()).set(PARTITION.name, partition.partition()).set(ID.name, id);
    }

    static String topic(StructMessage request) {
        return request.struct().getString(TOPIC.name);
    }

    static Stream<TopicPartition> partitions(StructMessage request) {
        return Arrays.stream(request.struct().getArray(PARTITIONS.name)).map(index -> new TopicPartition(topic(request), (Integer) index));
    }

    static TopicPartition partition(StructMessage request) {
        return new TopicPartition(topic(request), request.struct().getInt(PARTITION.name));
    }

    static long id(StructMessage request) {
        return request.struct().getLong(ID.name);
    }

    static long offset(StructMessage request) {
        return request.struct().getLong(OFFSET.name);
    }

    static StructMessage listResponse(List<RemoteLogStatus> led) {
        Struct response = response(LIST_RESPONSE);
        response.set(LEADERS.name, led.stream().map(status -> {
            Struct leader = response.instance(LEADERS.name).set(PARTITION.name, status.partition().partition());
            return leader.set(DISPLACED.name, status.displaced().stream().map(each -> write(each, leader.instance(DISPLACED.name))).toArray());
        }).toArray());
        return new StructMessage(PrivateApiKey.LIST_DISPLACED_RECORDS, response);
    }

    private static Struct write(DisplacedRecords displaced, Struct struct) {
        return struct.set(ID.name, displaced.id()).set(FIRST_OFFSET.name, displaced.firstOffset()).set(END_OFFSET.name, displaced.endOffset())
                .set(BYTES.name, displaced.bytes()).set(OBJECTS.name, displaced.objects()).set(SINCE.name, displaced.sinceMs());
    }

    static StructMessage exportResponse(Chunk chunk) {
        Struct response = response(EXPORT_RESPONSE).set(FIRST_OFFSET.name, chunk.firstOffset()).set(NEXT_OFFSET.name, chunk.nextOffset())
                .set(BATCHES.name, chunk.batches().duplicate());
        response.set(ABORTED.name, chunk.aborted().stream().map(each -> response.instance(ABORTED.name).set(PRODUCER_ID.name, each.producerId())
                .set(FIRST_OFFSET.name, each.firstOffset())).toArray());
        return new StructMessage(PrivateApiKey.EXPORT_DISPLACED_RECORDS, response);
    }

    static StructMessage discardResponse() {
        return new StructMessage(PrivateApiKey.DISCARD_DISPLACED_RECORDS, response(DISCARD_RESPONSE));
    }

    private static Struct response(Schema schema) {
        return new Struct(schema).set(ERROR.name, Errors.NONE.code()).set(MESSAGE.name, null);
    }

    /** The response to a request that has failed or is refused. */
    static StructMessage errorResponse(StructMessage request, Throwable failure) {
        StructMessage response = switch (request.api()) {
            case LIST_DISPLACED_RECORDS -> listResponse(List.of());
            case EXPORT_DISPLACED_RECORDS -> exportResponse(Chunk.NONE);
            default -> discardResponse();
        };
        ApiError error = ApiError.fromThrowable(failure);
        String message = error.messageWithFallback();
        response.struct().set(ERROR.name, error.error().code())
                .set(MESSAGE.name, message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)));
        return response;
    }

    public static ApiError error(StructMessage response) {
        return new ApiError(response.struct().getShort(ERROR.name), response.struct().getString(MESSAGE.name));
    }

    /** By partition. A partition of which the broker knows nothing is absent. */
    public static Map<Integer, List<Range>> ranges(StructMessage response) {
        return entries(response.struct(), LEADERS).collect(Collectors.toMap(leader -> leader.getInt(PARTITION.name),
                leader -> entries(leader, DISPLACED).map(each -> range(leader.getInt(PARTITION.name), each)).toList()));
    }

    private static Range range(int partition, Struct entry) {
        return new Range(partition, format(entry.getLong(ID.name)), entry.getLong(FIRST_OFFSET.name), entry.getLong(END_OFFSET.name),
                entry.getLong(BYTES.name), entry.getInt(OBJECTS.name), Instant.ofEpochMilli(entry.getLong(SINCE.name)));
    }

    public static Chunk chunk(StructMessage response) {
        Struct struct = response.struct();
        List<AbortedTransaction> aborted = entries(struct, ABORTED).map(each -> new AbortedTransaction()
                .setProducerId(each.getLong(PRODUCER_ID.name)).setFirstOffset(each.getLong(FIRST_OFFSET.name))).toList();
        return new Chunk(struct.getLong(FIRST_OFFSET.name), struct.getLong(NEXT_OFFSET.name), aborted, (ByteBuffer) struct.get(BATCHES.name));
    }

    private static Stream<Struct> entries(Struct struct, Field array) {
        return Arrays.stream(struct.getArray(array.name)).map(Struct.class::cast);
    }
}
