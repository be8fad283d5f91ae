package org.milena.broker.replication;

import static org.milena.protocol.schema.PartitionSchemas.END;
import static org.milena.protocol.schema.PartitionSchemas.ERROR;
import static org.milena.protocol.schema.PartitionSchemas.FLUSH_REQUEST;
import static org.milena.protocol.schema.PartitionSchemas.GROUP;
import static org.milena.protocol.schema.PartitionSchemas.LAST_SEQUENCE;
import static org.milena.protocol.schema.PartitionSchemas.LEADER_EPOCH;
import static org.milena.protocol.schema.PartitionSchemas.MESSAGE;
import static org.milena.protocol.schema.PartitionSchemas.OFFSET;
import static org.milena.protocol.schema.PartitionSchemas.OFFSETS;
import static org.milena.protocol.schema.PartitionSchemas.PARTITION;
import static org.milena.protocol.schema.PartitionSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.PartitionSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.PartitionSchemas.RECORDS;
import static org.milena.protocol.schema.PartitionSchemas.RESPONSE;
import static org.milena.protocol.schema.PartitionSchemas.SECURE_REQUEST;
import static org.milena.protocol.schema.PartitionSchemas.TOPIC;
import static org.milena.protocol.schema.PartitionSchemas.TOPIC_ID;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.transaction.BranchContent;

/**
 * Reads and writes the messages of two of Milena's own inter-broker APIs, which share one response format. With FlushReplica, a leader asks a
 * follower to flush its log. With SecureTransaction, a coordinator that prepares a two-phase commit asks a partition's leader to close the
 * transaction to further records and to flush it. The response lists the flushed records and consumer offsets as {@link BranchContent}.
 */
public final class FlushMessages {

    private FlushMessages() {
    }

    /** A FlushReplica request: the follower must be in this leader epoch, and must flush all records before {@code endOffset}. */
    record FlushRequest(Uuid topicId, int partition, int leaderEpoch, long endOffset) {
    }

    /** A SecureTransaction request, for the open transaction of this producer in this partition. */
    record CloseAndFlushRequest(TopicPartition partition, long producerId, short producerEpoch) {
    }

    static Struct write(FlushRequest flush) {
        return new Struct(FLUSH_REQUEST).set(TOPIC_ID.name, flush.topicId).set(PARTITION.name, flush.partition)
                .set(LEADER_EPOCH.name, flush.leaderEpoch)
                .set(END.name, flush.endOffset);
    }

    static FlushRequest readFlushRequest(Struct request) {
        return new FlushRequest((Uuid) request.get(TOPIC_ID.name), request.getInt(PARTITION.name), request.getInt(LEADER_EPOCH.name),
                request.getLong(END.name));
    }

    static Struct write(CloseAndFlushRequest request) {
        return new Struct(SECURE_REQUEST).set(TOPIC.name, request.partition.topic()).set(PARTITION.name, request.partition.partition())
                .set(PRODUCER_ID.name, request.producerId).set(PRODUCER_EPOCH.name, request.producerEpoch);
    }

    static CloseAndFlushRequest readCloseAndFlushRequest(Struct request) {
        return new CloseAndFlushRequest(partition(request), request.getLong(PRODUCER_ID.name), request.getShort(PRODUCER_EPOCH.name));
    }

    private static TopicPartition partition(Struct struct) {
        return new TopicPartition(struct.getString(TOPIC.name), struct.getInt(PARTITION.name));
    }

    /** A successful response that lists the transaction's flushed records and offsets. The set is empty for FlushReplica. */
    static Struct response(Set<BranchContent> flushed) {
        Struct response = response(Errors.NONE, null);
        return response.set(RECORDS.name, flushed.stream().filter(BranchContent.Records.class::isInstance).map(BranchContent.Records.class::cast)
                .map(each -> response.instance(RECORDS.name).set(TOPIC_ID.name, each.topicId()).set(PARTITION.name, each.partition())
                        .set(LAST_SEQUENCE.name, each.lastSequence())).toArray())
                .set(OFFSETS.name, flushed.stream().filter(BranchContent.Offset.class::isInstance).map(BranchContent.Offset.class::cast)
                        .map(each -> response.instance(OFFSETS.name).set(GROUP.name, each.groupId()).set(TOPIC.name, each.partition().topic())
                                .set(PARTITION.name, each.partition().partition()).set(OFFSET.name, each.offset())).toArray());
    }

    /**
     * A response that has only an error code and a message.
     *
     * @param message the error message for the requesting broker's log; may be null
     */
    public static Struct response(Errors error, String message) {
        return new Struct(RESPONSE).set(ERROR.name, error.code()).set(MESSAGE.name, message).set(RECORDS.name, new Object[0])
                .set(OFFSETS.name, new Object[0]);
    }

    /**
     * Returns the transaction's records and offsets that a response lists. A FlushReplica response lists none.
     *
     * @throws org.apache.kafka.common.errors.ApiException if the response has an error
     */
    static Set<BranchContent> readResponse(Struct response) {
        return readResponse(response, Errors::exception);
    }

    /** @param failure creates the exception to throw from the response's error code and message */
    static Set<BranchContent> readResponse(Struct response, BiFunction<Errors, String, RuntimeException> failure) {
        Errors error = Errors.forCode(response.getShort(ERROR.name));
        if (error != Errors.NONE) {
            throw failure.apply(error, response.getString(MESSAGE.name));
        }
        Set<BranchContent> content = new HashSet<>();
        Arrays.stream(response.getArray(RECORDS.name)).map(each -> (Struct) each).forEach(each ->
                content.add(new BranchContent.Records((Uuid) each.get(TOPIC_ID.name), each.getInt(PARTITION.name), each.getInt(LAST_SEQUENCE.name))));
        Arrays.stream(response.getArray(OFFSETS.name)).map(each -> (Struct) each).forEach(each ->
                content.add(new BranchContent.Offset(each.getString(GROUP.name), partition(each), each.getLong(OFFSET.name))));
        return content;
    }
}
