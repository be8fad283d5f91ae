package org.milena.broker.replication;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.transaction.BranchContent;
import org.milena.protocol.message.FlushResponseData;
import org.milena.protocol.message.FlushResponseData.FlushedOffset;
import org.milena.protocol.message.FlushResponseData.FlushedRecords;

/**
 * Reads and writes the messages of two of Milena's own inter-broker APIs, which share one response format. With FlushReplica, a leader asks a
 * follower to flush its log. With SecureTransaction, a coordinator that prepares a two-phase commit asks a partition's leader to close the
 * transaction to further records and to flush it. The response lists the flushed records and consumer offsets as {@link BranchContent}.
 */
public final class FlushMessages {

    private FlushMessages() {
    }

    /** A successful response that lists the transaction's flushed records and offsets. The set is empty for FlushReplica. */
    static FlushResponseData response(Set<BranchContent> flushed) {
        FlushResponseData response = new FlushResponseData();
        for (BranchContent content : flushed) {
            if (content instanceof BranchContent.Records each) {
                response.records().add(new FlushedRecords().setTopicId(each.topicId()).setPartition(each.partition())
                        .setLastSequence(each.lastSequence()));
            } else if (content instanceof BranchContent.Offset each) {
                response.offsets().add(new FlushedOffset().setGroupId(each.groupId()).setTopic(each.partition().topic())
                        .setPartition(each.partition().partition()).setOffset(each.offset()));
            }
        }
        return response;
    }

    /**
     * Returns the transaction's records and offsets that a response lists. A FlushReplica response lists none.
     *
     * @param failure creates the exception to throw from the response's error code and message
     */
    static Set<BranchContent> readResponse(FlushResponseData response, BiFunction<Errors, String, RuntimeException> failure) {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            throw failure.apply(error, response.errorMessage());
        }
        Set<BranchContent> content = new HashSet<>();
        response.records().forEach(each -> content.add(new BranchContent.Records(each.topicId(), each.partition(), each.lastSequence())));
        response.offsets().forEach(each ->
                content.add(new BranchContent.Offset(each.groupId(), new TopicPartition(each.topic(), each.partition()), each.offset())));
        return content;
    }
}
