package org.milena.web.deadletters;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.web.deadletters.LetterLog.Found;
import org.milena.web.page.Await;

/**
 * Replays or discards dead letters in batches, each of which is one transaction of the broker, and counts the outcomes. A batch has the dead letters
 * for one partition of one original topic, in their order. One thread calls it, and others may read the counts.
 */
final class LetterCloser {

    static final String SCATTERED = "OFFSET_METADATA_TOO_LARGE";

    private static final long MAX_BATCH_BYTES = 256 << 10;
    /** After these errors nothing has changed, and a part of the batch may succeed. */
    private static final Set<String> REFUSALS = Set.of("MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE", "INVALID_RECORD", SCATTERED);
    private static final Set<String> UNDECIDED = Set.of("REQUEST_TIMED_OUT", "BROKER_NOT_AVAILABLE");

    /** Where copies go. The key decides only if the original partition is unknown or no longer exists. */
    private record Target(String topic, int partition, ByteBuffer key) {
    }

    private final LetterSources sources;
    private final Caller caller;
    private final String topic;
    private final boolean replays;
    private final BooleanSupplier stopped;
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    /** The offsets of the current call for which the broker has responded. */
    private final Set<Long> handled = new HashSet<>();
    private volatile Tally tally = new Tally(0, 0, 0, null, 0);
    private boolean hasAsked;

    /**
     * What has become of the selected dead letters so far.
     *
     * @param unreplayable they stay open because of an {@link DeadLetter.Obstacle}
     * @param inUse        they stay open because a consumer of the dead-letter queue holds them
     * @param refusal      names the first of those
     * @param undecided    the size of a batch whose outcome is unknown
     */
    record Tally(long closed, long unreplayable, long inUse, String refusal, int undecided) {
    }

    LetterCloser(LetterSources sources, Caller caller, String topic, boolean replays, BooleanSupplier stopped) {
        this.sources = sources;
        this.caller = caller;
        this.topic = topic;
        this.replays = replays;
        this.stopped = stopped;
    }

    Tally tally() {
        return tally;
    }

    /** Has the broker check the caller's rights if no batch has, so that a job without dead letters is refused like any other. */
    void authorize() {
        if (!hasAsked) {
            Await.result(sources.records().closeDeadLetters(caller, new DeadLetterBatch(topic, 0, List.of(), null)));
        }
    }

    /**
     * Closes open dead letters of one partition, which are in the order of their offsets. Returns false if it was stopped before the last one.
     *
     * @throws OperationException for the first one that is refused
     */
    boolean close(List<Found> letters) {
        List<Found> possible = letters.stream().filter(found -> !replays || found.letter().obstacle() == null).toList();
        handled.clear();
        Map<Target, List<Found>> byTarget = new LinkedHashMap<>();
        possible.forEach(found -> byTarget.computeIfAbsent(target(found.letter()), target -> new ArrayList<>()).add(found));
        try {
            byTarget.values().forEach(this::closeInBatches);
        } catch (OperationException e) {
            if (!e.error().equals(SCATTERED) || byTarget.size() == 1) {
                throw e;
            }
            // In the order of the log, each dead letter joins the closed range before it.
            possible.stream().filter(found -> !handled.contains(found.letter().record().offset())).forEach(found -> send(List.of(found)));
        }
        if (handled.size() < possible.size()) {
            return false;
        }
        tally = new Tally(tally.closed, tally.unreplayable + letters.size() - possible.size(), tally.inUse, tally.refusal, 0);
        return true;
    }

    private Target target(DeadLetter letter) {
        if (!replays) {
            return new Target(null, -1, null);
        }
        boolean hasPartition = letter.origin() >= 0 && letter.origin() < partitionCount(letter.topic());
        byte[] key = letter.record().key();
        return hasPartition ? new Target(letter.topic(), letter.origin(), null)
                : new Target(letter.topic(), -1, key == null ? null : ByteBuffer.wrap(key));
    }

    /** Returns 0 for a topic that cannot be described. The broker then gives the reason when it is that dead letter's turn. */
    private int partitionCount(String original) {
        return partitionCounts.computeIfAbsent(original, name -> {
            try {
                return Await.result(sources.topics().describe(caller, name)).partitions().size();
            } catch (OperationException e) {
                if (e.retriable() && !e.error().equals("UNKNOWN_TOPIC_OR_PARTITION")) {
                    throw e;
                }
                return 0;
            }
        });
    }

    private void closeInBatches(List<Found> letters) {
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < letters.size(); i++) {
            long size = replays ? letters.get(i).letter().bytes() : 0;
            if (i > first && (i - first == DeadLetterBatch.MAX_LETTERS || bytes + size > MAX_BATCH_BYTES)) {
                send(letters.subList(first, i));
                first = i;
                bytes = 0;
            }
            bytes += size;
        }
        send(letters.subList(first, letters.size()));
    }

    /** Halves a batch that is refused, until one dead letter is to blame. */
    private void send(List<Found> batch) {
        if (stopped.getAsBoolean()) {
            return;
        }
        DeadLetter first = batch.get(0).letter();
        List<Letter> letters = batch.stream().map(this::toLetter).flatMap(Optional::stream).toList();
        try {
            hasAsked = true;
            DeadLetterBatch.Outcome outcome = Await.result(sources.records()
                    .closeDeadLetters(caller, new DeadLetterBatch(topic, first.partition(), letters, replays ? first.topic() : null)));
            batch.forEach(found -> handled.add(found.letter().record().offset()));
            tally = new Tally(tally.closed + outcome.closed(), tally.unreplayable, tally.inUse + outcome.inUse(),
                    tally.refusal != null ? tally.refusal : outcome.refusal(), 0);
        } catch (OperationException e) {
            if (batch.size() == 1 || !REFUSALS.contains(e.error())) {
                tally = new Tally(tally.closed, tally.unreplayable, tally.inUse, tally.refusal, UNDECIDED.contains(e.error()) ? batch.size() : 0);
                throw located(e, batch);
            }
            send(batch.subList(0, batch.size() / 2));
            send(batch.subList(batch.size() / 2, batch.size()));
        }
    }

    private static OperationException located(OperationException failure, List<Found> batch) {
        DeadLetter first = batch.get(0).letter();
        return new OperationException(failure.code(), failure.error(), failure.retriable(),
                failure.getMessage() + " (at offset " + first.record().offset() + " of partition " + first.partition() + ")");
    }

    /** Returns empty if a large dead letter has been deleted since it was read in part. */
    private Optional<Letter> toLetter(Found found) {
        DeadLetter letter = found.letter();
        long offset = letter.record().offset();
        if (!replays) {
            return Optional.of(new Letter(offset, found.from(), found.end(), null));
        }
        Stream<StoredRecord> complete = !letter.truncated() ? Stream.of(letter.record())
                : Await.result(sources.records().readLarge(caller, topic, letter.partition(), offset)).records().stream();
        return complete.filter(record -> record.offset() == offset).findAny().map(record -> new Letter(offset, found.from(), found.end(),
                DeadLetter.of(letter.partition(), record, false).toReplayRecord(partitionCount(letter.topic()))));
    }
}
