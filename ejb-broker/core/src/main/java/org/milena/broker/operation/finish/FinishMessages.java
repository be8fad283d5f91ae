package org.milena.broker.operation.finish;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.share.QueueBrowser.Claim;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.FinishRecordsRequestData;
import org.milena.protocol.message.FinishRecordsRequestData.CopyHeader;
import org.milena.protocol.message.FinishRecordsRequestData.FinishedRecord;
import org.milena.protocol.message.FinishRecordsResponseData;
import org.milena.protocol.message.Ordinals;

/** Reads and writes the messages of FinishRecords. */
public final class FinishMessages {

    /** A message may quote a group id and a topic name, each of which may be as long as a string on the wire can be. */
    private static final int MAX_MESSAGE_LENGTH = 4_000;

    /**
     * The fields of a request, other than its records.
     *
     * @param action          null if it is unknown
     * @param target          null if there are no copies
     * @param targetPartition -1 to choose it by the first copy's key
     */
    public record Request(FinishAction action, String group, TopicPartition source, String target, int targetPartition) {
    }

    private FinishMessages() {
    }

    public static FinishRecordsRequestData request(Request request, List<Letter> records) {
        return new FinishRecordsRequestData().setAction((byte) request.action.ordinal()).setGroupId(request.group).setTopic(request.source.topic())
                .setPartition(request.source.partition()).setTargetTopic(request.target).setTargetPartition(request.targetPartition)
                .setRecords(records.stream().map(FinishMessages::write).toList());
    }

    private static FinishedRecord write(Letter record) {
        FinishedRecord written = new FinishedRecord().setOffset(record.offset()).setFromOffset(record.from()).setEndOffset(record.end());
        NewRecord copy = record.copy();
        return copy == null ? written : written.setKey(copy.key()).setValue(copy.value())
                .setHeaders(copy.headers().stream().map(header -> new CopyHeader().setName(header.name()).setValue(header.value())).toList());
    }

    static Request request(FinishRecordsRequestData data) {
        return new Request(Ordinals.find(FinishAction.values(), data.action()), data.groupId(), new TopicPartition(data.topic(), data.partition()),
                data.targetTopic(), data.targetPartition());
    }

    static List<Letter> records(FinishRecordsRequestData data) {
        return data.records().stream().map(each -> {
            List<Header> headers = each.headers().stream().map(header -> new Header(header.name(), header.value())).toList();
            return new Letter(each.offset(), each.fromOffset(), each.endOffset(), new NewRecord(-1, null, each.key(), each.value(), headers));
        }).toList();
    }

    static FinishRecordsResponseData response(Claim finished) {
        return new FinishRecordsResponseData().setErrorMessage(finished.refusal()).setFinishedOffsets(finished.offsets()).setInUse(finished.inUse());
    }

    static FinishRecordsResponseData errorResponse(Throwable failure) {
        ApiError error = ApiError.fromThrowable(failure);
        String message = error.messageWithFallback().length() > MAX_MESSAGE_LENGTH ? null : error.message();
        return new FinishRecordsResponseData().setErrorCode(error.error().code()).setErrorMessage(message);
    }

    /** Whether the records may have been finished in spite of this error. */
    static boolean isUndecided(Errors error) {
        return error == Errors.REQUEST_TIMED_OUT || error == Errors.BROKER_NOT_AVAILABLE;
    }

    /** @throws org.apache.kafka.common.errors.ApiException the response's error */
    static Claim finished(FinishRecordsResponseData response) {
        Failures.check(response.errorCode(), response.errorMessage());
        return new Claim(response.finishedOffsets(), response.inUse(), response.errorMessage());
    }
}
