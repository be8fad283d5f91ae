package org.milena.broker.handler.queue;

import java.time.Instant;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.broker.share.QueueBrowser;
import org.milena.protocol.message.AlterShareRecordRequestData;
import org.milena.protocol.message.AlterShareRecordResponseData;
import org.milena.protocol.message.KeyWait;
import org.milena.protocol.message.ListShareRecordsRequestData;
import org.milena.protocol.message.ListShareRecordsResponseData;
import org.milena.protocol.message.ListShareRecordsResponseData.ListedRecord;
import org.milena.protocol.message.ShareRecordAction;
import org.milena.protocol.message.ShareRecordState;

/** Reads and writes the messages of ListShareRecords and AlterShareRecord. States and outcomes have the same names on the wire as in Java. */
public final class ShareRecordMessages {

    /** A message may quote a group id and a topic name, each of which may be as long as a string on the wire can be. */
    private static final int MAX_MESSAGE_LENGTH = 4_000;

    private ShareRecordMessages() {
    }

    public static ListShareRecordsRequestData listRequest(String group, TopicPartition partition, long fromOffset, int maxRecords) {
        return new ListShareRecordsRequestData().setGroupId(group).setTopic(partition.topic()).setPartition(partition.partition())
                .setFromOffset(fromOffset).setMaxRecords(maxRecords);
    }

    public static AlterShareRecordRequestData alterRequest(String group, TopicPartition partition, long offset, ShareRecordAction action) {
        return new AlterShareRecordRequestData().setGroupId(group).setTopic(partition.topic()).setPartition(partition.partition())
                .setOffset(offset).setAction((byte) action.ordinal());
    }

    static ListShareRecordsResponseData listResponse(QueueBrowser.Page page) {
        return new ListShareRecordsResponseData().setNextOffset(page.nextOffset()).setRecords(page.records().stream().map(each -> new ListedRecord()
                .setOffset(each.offset()).setTimestamp(each.timestamp()).setKey(each.key())
                .setState((byte) ShareRecordState.valueOf(each.state().name()).ordinal())
                .setDeliveryCount(each.deliveries()).setDueTimestamp(each.dueMs()).setMemberId(each.member())).toList());
    }

    static ListShareRecordsResponseData listFailure(Throwable failure) {
        ApiError error = ApiError.fromThrowable(failure);
        return new ListShareRecordsResponseData().setErrorCode(error.error().code()).setErrorMessage(message(error)).setNextOffset(-1);
    }

    static AlterShareRecordResponseData alterFailure(Throwable failure) {
        ApiError error = ApiError.fromThrowable(failure);
        return new AlterShareRecordResponseData().setErrorCode(error.error().code()).setErrorMessage(message(error));
    }

    private static String message(ApiError error) {
        return error.messageWithFallback().length() > MAX_MESSAGE_LENGTH ? null : error.message();
    }

    public static Listing listing(ListShareRecordsResponseData response) {
        return new Listing(response.records().stream().map(each -> new UnfinishedRecord(each.offset(), time(each.timestamp()), each.key(),
                UnfinishedRecord.State.valueOf(ShareRecordState.values()[each.state()].name()), each.deliveryCount(), time(each.dueTimestamp()),
                each.memberId())).toList(), response.nextOffset());
    }

    private static Instant time(long millis) {
        return millis < 0 ? null : Instant.ofEpochMilli(millis);
    }

    public static UnfinishedRecord.KeyWait keyWait(AlterShareRecordResponseData response) {
        return UnfinishedRecord.KeyWait.valueOf(KeyWait.values()[response.keyWait()].name());
    }
}
