package org.milena.broker.operation.finish;

import static java.util.concurrent.CompletableFuture.failedFuture;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.finish.FinishMessages.Request;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.share.QueueBrowser.Claim;
import org.milena.common.DeadLetterMarks;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.message.FinishAction;
import org.milena.protocol.message.FinishRecordsResponseData;

/**
 * The operations that send FinishRecords. A share group's request goes to the partition's leader. All requests for the marks of one dead-letter
 * topic go to one broker too, so that operators take turns there instead of aborting each other's transactions.
 */
public record FinishRequests(RequestRouter router, RecordOperations records) {

    public CompletableFuture<Void> delete(Caller caller, String group, TopicPartition source, long offset) {
        return sendToLeader(caller, new Request(FinishAction.DELETE, group, source, null, -1), List.of(new Letter(offset, offset, offset + 1, null)))
                .thenApply(finished -> null);
    }

    public CompletableFuture<Void> move(Caller caller, String group, TopicPartition source, long offset, String target) {
        String topic = router.image().topic(target) != null ? target : JmsNames.topic(true, target);
        Request request = new Request(FinishAction.MOVE, group, source, topic, -1);
        // A request without records has the caller's rights checked and a refusal audited, before a read can fail for a lesser right.
        return sendToLeader(caller, request, List.of()).thenCompose(authorized -> read(caller, source, offset))
                .thenCompose(record -> sendToLeader(caller, request,
                List.of(new Letter(offset, offset, offset + 1, MovedRecords.copy(router.topic(source.topic()), source.partition(), record)))))
                .thenApply(finished -> null);
    }

    private CompletableFuture<StoredRecord> read(Caller caller, TopicPartition source, long offset) {
        CompletableFuture<RecordPage> read = FinishEnvironment.unwrap(records.readLarge(caller, source.topic(), source.partition(), offset));
        return FutureUtils.recover(read, OffsetOutOfRangeException.class, () -> failedFuture(noRecord(source, offset))).thenApply(page -> {
            if (offset >= page.end()) {
                throw new InvalidRecordStateException("Offset " + offset + " of " + source + " is not below the last stable offset " + page.end()
                        + ". If a transaction is open there, try again when it has ended");
            }
            return page.records().stream().filter(record -> record.offset() == offset).findAny().orElseThrow(() -> noRecord(source, offset));
        });
    }

    private static InvalidRecordStateException noRecord(TopicPartition source, long offset) {
        return new InvalidRecordStateException("Offset " + offset + " of " + source + " is not a committed record");
    }

    /** A dead-letter queue is treated like any topic while a broker of release 0.4 may lead it, or if a consumer group has its name. */
    public CompletableFuture<DeadLetterBatch.Outcome> close(Caller caller, DeadLetterBatch batch) {
        TopicImage topic = router.topic(batch.topic());
        for (Letter letter : batch.letters()) {
            if (letter.copy() != null && batch.target() != null && lacksSubscription(letter.copy(), batch.target())) {
                return failedFuture(new InvalidRecordException("The subscription that this dead letter comes from no longer exists. Discard it, or "
                        + "move it to " + batch.target() + " for all subscriptions"));
            }
        }
        boolean isQueue = DestinationKind.of(topic.configs()) == DestinationKind.QUEUE && router.supportsFinishRecords();
        CompletableFuture<Claim> closed = !isQueue ? mark(caller, topic, batch)
                : FutureUtils.recover(sendToLeader(caller, request(batch, topic.name()), batch.letters()), InconsistentGroupProtocolException.class,
                        () -> mark(caller, topic, batch));
        return closed.thenApply(claim -> new DeadLetterBatch.Outcome(claim.offsets().size(), claim.inUse(), claim.refusal()));
    }

    /** Whether the record is only for a subscription that the topic does not have, so that nobody would get it. */
    private boolean lacksSubscription(NewRecord copy, String topic) {
        return copy.headers().stream().filter(header -> header.name().equals(JmsHeaders.ONLY_GROUP) && header.value() != null)
                .map(header -> Utils.utf8(header.value()))
                .anyMatch(group -> !topic.equals(JmsKeys.topicOfGroup(group, router.image().groupConfigs().getOrDefault(group, Map.of()))));
    }

    private CompletableFuture<Claim> mark(Caller caller, TopicImage topic, DeadLetterBatch batch) {
        RequestTarget broker = !router.supportsFinishRecords() ? router.local() : topic.partitions().stream().map(PartitionImage::leader)
                .filter(leader -> leader >= 0).findFirst().map(router::broker).orElse(router.local());
        return send(broker, caller, request(batch, DeadLetterMarks.group(topic.name())), batch.letters());
    }

    private static Request request(DeadLetterBatch batch, String group) {
        TopicPartition source = new TopicPartition(batch.topic(), batch.partition());
        if (batch.target() == null) {
            return new Request(FinishAction.DISCARD, group, source, null, -1);
        }
        if (batch.letters().stream().anyMatch(letter -> letter.copy() == null)) {
            throw new InvalidRequestException("Each dead letter needs the record to replay");
        }
        return new Request(FinishAction.REPLAY, group, source, batch.target(), batch.letters().isEmpty() ? -1
                : batch.letters().get(0).copy().partition());
    }

    /** While a leader may not know the request, this broker refuses it with the cause. */
    private CompletableFuture<Claim> sendToLeader(Caller caller, Request request, List<Letter> letters) {
        RequestTarget broker = router.supportsFinishRecords() ? router.leader(request.source().topic(), request.source().partition())
                : router.local();
        return send(broker, caller, request, letters);
    }

    private static CompletableFuture<Claim> send(RequestTarget broker, Caller caller, Request request, List<Letter> letters) {
        return broker.send(caller, FinishMessages.request(request, letters), FinishRecordsResponseData.class).thenApply(FinishMessages::finished)
                .exceptionallyCompose(failure -> {
                    Errors error = Errors.forException(failure);
                    return failedFuture(letters.isEmpty() || !FinishMessages.isUndecided(error) ? failure
                            : error.exception("The outcome is unknown, and repeating the request is safe. "
                                    + Errors.maybeUnwrapException(failure).getMessage()));
                });
    }
}
