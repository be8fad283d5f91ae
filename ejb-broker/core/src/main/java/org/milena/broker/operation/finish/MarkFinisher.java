package org.milena.broker.operation.finish;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.milena.broker.operation.routing.RequestRouter.STEP;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.GroupOperations.CommittedOffset;
import org.milena.broker.cluster.Feature;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.operation.finish.FinishMessages.Request;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.share.QueueBrowser.Claim;
import org.milena.common.DeadLetterMarks;

/**
 * Closes dead letters by their {@link DeadLetterMarks}. The marks are read after the transaction has fenced all earlier ones of the topic, so no
 * two transactions that have read the same marks can both commit.
 */
record MarkFinisher(FinishEnvironment environment) {

    /** Closing the oldest dead letters must remain possible, although it can lengthen the marks a little. */
    private static final int RESERVED_CHARACTERS = 64;

    static String transactionalId(Request request) {
        return "_milena-dead-letters-" + request.source().topic();
    }

    CompletableFuture<Claim> finish(Request request, List<Letter> letters) {
        TopicPartition source = request.source();
        return FinishEnvironment.unwrap(environment.records().offsets(STEP, source.topic(), source.partition())).thenCompose(log -> {
            if (letters.get(letters.size() - 1).end() > log.end()) {
                throw new OffsetOutOfRangeException("The dead letters reach beyond the end of " + source + ", which is " + log.end());
            }
            return CopyTransaction.run(environment, transactionalId(request), transaction ->
                    read(request).thenCompose(marks -> mark(transaction, request, letters, marks, log.first())));
        }).thenCompose(closed -> settle(request).thenApply(settled -> new Claim(closed, 0, null)));
    }

    private CompletableFuture<List<Long>> mark(CopyTransaction transaction, Request request, List<Letter> letters, List<CommittedOffset> stored,
                                               long logStartOffset) {
        TopicPartition source = request.source();
        CommittedOffset own = stored.stream().filter(each -> each.partition() == source.partition()).findAny().orElseThrow();
        DeadLetterMarks marks = DeadLetterMarks.of(Math.max(0, own.offset()), own.metadata());
        marks.add(0, logStartOffset);
        int rangesBefore = marks.rangeCount();
        List<Long> open = letters.stream().map(Letter::offset).filter(offset -> !marks.contains(offset)).toList();
        if (open.isEmpty()) {
            return completedFuture(open);
        }
        letters.forEach(letter -> marks.add(letter.from(), letter.end()));
        List<CommittedOffset> offsets = new ArrayList<>();
        offsets.add(new CommittedOffset(source.topic(), source.partition(), marks.watermark(), metadata(source, marks, rangesBefore)));
        // The group's lag covers only the partitions in which it has an offset.
        stored.stream().filter(each -> each.offset() < 0 && each.partition() != source.partition())
                .forEach(each -> offsets.add(new CommittedOffset(source.topic(), each.partition(), 0, "")));
        return transaction.commitOffsets(request.group(), offsets).thenCompose(pending -> transaction.copy(request, letters, open))
                .thenApply(copied -> open);
    }

    private String metadata(TopicPartition source, DeadLetterMarks marks, int rangesBefore) {
        int maxLength = environment.config().get().intValue("offset.metadata.max.bytes");
        int room = marks.rangeCount() > rangesBefore ? maxLength - RESERVED_CHARACTERS : maxLength;
        String plain = marks.toText();
        String text = plain.length() > room && isFinal() ? marks.toDeflatedText() : plain;
        if (text.length() > room || marks.rangeCount() > DeadLetterMarks.MAX_RANGES) {
            throw new OffsetMetadataTooLarge("Closed and open dead letters of " + source + " alternate too often to be stored. Begin with the "
                    + "oldest open one, or increase offset.metadata.max.bytes");
        }
        return text;
    }

    private boolean isFinal() {
        return environment.browsers().features().isFinal(Feature.FINISH_RECORDS);
    }

    /** Returns the marks of all partitions, with the offset -1 where there are none. Waits while a transaction has some pending. */
    private CompletableFuture<List<CommittedOffset>> read(Request request) {
        String topic = request.source().topic();
        List<Integer> partitions = environment.router().topic(topic).partitions().stream().map(PartitionImage::index).toList();
        OffsetFetchRequestData fetch = new OffsetFetchRequestData().setRequireStable(true).setGroups(List.of(new OffsetFetchRequestGroup()
                .setGroupId(request.group()).setTopics(List.of(new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(partitions)))));
        return environment.retry(() -> environment.router().send(STEP, fetch, OffsetFetchResponseData.class).thenApply(response -> {
            Failures.check(response.groups().get(0).errorCode(), null);
            return response.groups().get(0).topics().get(0).partitions().stream().map(each -> {
                Failures.check(each.errorCode(), null);
                return new CommittedOffset(topic, each.partitionIndex(), each.committedOffset(), each.metadata());
            }).toList();
        }));
    }

    /**
     * Waits until the committed marks can be read, so that the next list omits the dead letters. A coordinator of release 0.4 lets the marks of a
     * transaction expire, so they are committed again for it, without a limit. The future does not fail.
     */
    private CompletableFuture<Void> settle(Request request) {
        return completedFuture(request).thenCompose(this::read).thenCompose(marks -> isFinal() ? completedFuture(null)
                : environment.groups().commitOffsets(STEP, request.group(), marks.stream().filter(each -> each.offset() >= 0).toList()))
                .handle((done, ignored) -> null);
    }
}
