package org.milena.web.transactions;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.web.page.Await;

/**
 * Produces the records of a dead-letter topic to their original topics again, one at a time, and marks their offsets as replayed in
 * {@link ReplayMarks}. Dead letters without a mark are "pending". The marks are committed after the records were sent: after each batch of up to
 * {@value #BATCH_SIZE} records, or once at the end if the user selected individual records. If the application server crashes between sending and
 * committing, the next replay sends those records again, but no record is lost.
 *
 * <p>A replay runs on its own thread. Request threads may read its progress, wait for it and stop it.
 */
public final class Replay implements Runnable {

    static final int BATCH_SIZE = 100;
    private static final System.Logger LOG = System.getLogger(Replay.class.getName());

    /** The state of a replay. */
    public enum State {
        RUNNING, DONE, STOPPED, FAILED,
        /**
         * The replay stopped because the marks, which are stored as ranges in the metadata of a committed offset, have filled that metadata. This
         * happens if replayed and pending dead letters alternate too often.
         */
        SCATTERED
    }

    /** The location of a dead letter in the dead-letter topic. */
    record Location(int partition, long offset) {
    }

    private final TopicOperations topics;
    private final RecordOperations records;
    private final GroupOperations groups;
    private final Caller caller;
    private final String topic;
    private final List<Location> selected;
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile State state = State.RUNNING;
    private volatile boolean stopRequested;
    private boolean marksFull;
    private volatile long sent;
    private volatile long skipped;
    private volatile String problem;

    /**
     * @param selected the dead letters to replay, or null for all pending ones. In that case each partition is replayed up to the last stable offset
     *     that it has when the replay starts, so a record that fails again and returns to the dead-letter topic is not sent a second time
     */
    Replay(TopicOperations topics, RecordOperations records, GroupOperations groups, Caller caller, String topic, List<Location> selected) {
        this.topics = topics;
        this.records = records;
        this.groups = groups;
        this.caller = caller;
        this.topic = topic;
        this.selected = selected;
    }

    @Override
    public void run() {
        try {
            ReplayMarks marks = ReplayMarks.read(groups, caller, topic);
            List<Partition> partitions = Await.result(topics.describe(caller, topic)).partitions();
            // Commit an empty range for every partition first, so that nothing is sent unless the caller may commit the marks. This also gives the
            // consumer group that stores the marks an offset in every partition, so that its lag covers the whole topic.
            partitions.forEach(partition -> marks.add(partition.index(), 0, 0));
            marks.commit();
            try {
                if (selected == null) {
                    readOffsets(partitions).forEach((partition, offsets) -> sendAll(partition, Await.result(offsets).stableEnd(), marks));
                } else {
                    sendSelected(marks);
                }
            } finally {
                marks.commit();
            }
            state = marksFull ? State.SCATTERED : stopRequested ? State.STOPPED : State.DONE;
        } catch (OperationException e) {
            problem = e.getMessage();
            state = State.FAILED;
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "The replay of dead letters from " + topic + " failed", e);
            problem = e.toString();
            state = State.FAILED;
        } finally {
            finished.countDown();
        }
    }

    private void sendSelected(ReplayMarks marks) {
        for (Location location : selected) {
            if (stopRequested) {
                return;
            }
            // Offsets below the log start offset are marked, because their records have been deleted.
            marks.add(location.partition(), 0, Await.result(records.offsets(caller, topic, location.partition())).first());
            if (!marks.contains(location.partition(), location.offset())) {
                RecordPage page = Await.result(records.read(caller,
                        new RecordQuery(topic, location.partition(), location.offset(), /* limit */ 1, /* committed */ true)));
                if (!page.records().isEmpty() && page.records().get(0).offset() == location.offset()) {
                    send(location.partition(), page.records().get(0), page.next(), marks);
                }
            }
        }
    }

    /**
     * Requests the offsets of all partitions and waits for all responses. A failure stays in its stage, so that an unavailable partition fails the
     * replay only when the replay reaches that partition.
     */
    private Map<Integer, CompletionStage<Offsets>> readOffsets(List<Partition> partitions) {
        Map<Integer, CompletionStage<Offsets>> offsets = new LinkedHashMap<>();
        partitions.forEach(partition -> offsets.put(partition.index(), records.offsets(caller, topic, partition.index())));
        offsets.values().forEach(request -> Await.result(request.exceptionally(failure -> null)));
        return offsets;
    }

    /** Sends the pending dead letters below {@code end}. Offsets that hold no record are marked too, so that the marked ranges can merge. */
    private void sendAll(int partition, long end, ReplayMarks marks) {
        marks.add(partition, 0, Await.result(records.offsets(caller, topic, partition)).first());
        long position = marks.firstPending(partition);
        while (position < end && !stopRequested) {
            RecordPage page = Await.result(records.read(caller, new RecordQuery(topic, partition, position, BATCH_SIZE, /* committed */ true)));
            List<StoredRecord> found = page.records().stream().filter(record -> record.offset() < end).toList();
            marks.add(partition, position, found.isEmpty() ? Math.min(page.next(), end) : found.get(0).offset());
            for (int i = 0; i < found.size() && !stopRequested; i++) {
                long next = i + 1 < found.size() ? found.get(i + 1).offset() : Math.min(page.next(), end);
                if (!marks.contains(partition, found.get(i).offset())) {
                    send(partition, found.get(i), next, marks);
                }
            }
            marks.commit();
            position = page.next();
        }
    }

    /** Sends one dead letter and marks the offsets from its own up to {@code next} (exclusive). A dead letter that cannot be replayed is skipped. */
    private void send(int partition, StoredRecord record, long next, ReplayMarks marks) {
        DeadLetter letter = DeadLetter.of(partition, record, false);
        if (letter.obstacle() == null && letter.truncated()) {
            letter = DeadLetter.of(partition, Await.result(records.readLarge(caller, topic, partition, record.offset())).records().stream()
                    .filter(complete -> complete.offset() == record.offset()).findFirst().orElse(record), false);
        }
        if (letter.obstacle() != null || letter.truncated()) {
            skipped = skipped + 1;
            return;
        }
        if (!marks.hasRoom(partition)) {
            marksFull = true;
            stopRequested = true;
            return;
        }
        produce(letter.topic(), letter.toReplayRecord(partitionCounts.computeIfAbsent(letter.topic(),
                name -> Await.result(topics.describe(caller, name)).partitions().size())));
        marks.add(partition, record.offset(), next);
        sent = sent + 1;
    }

    /** Retries with compression if the record is too large, because the original record may have fitted into its topic only when compressed. */
    private void produce(String originalTopic, NewRecord record) {
        try {
            Await.result(records.send(caller, originalTopic, record));
        } catch (OperationException e) {
            if (!"MESSAGE_TOO_LARGE".equals(e.error())) {
                throw e;
            }
            Await.result(records.sendCompressed(caller, originalTopic, record));
        }
    }

    /** Asks the replay to stop after the record that is currently being sent. */
    void stop() {
        stopRequested = true;
    }

    /** Waits until the replay has finished, for at most the given time. */
    void await(long millis) {
        try {
            finished.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public State getState() {
        return state;
    }

    /** Returns the number of dead letters that have been replayed so far. */
    public long getSent() {
        return sent;
    }

    /** Returns the number of dead letters that were skipped because the console cannot replay them. They remain pending. */
    public long getLeft() {
        return skipped;
    }

    /** Returns the error message if the replay failed, otherwise null. */
    public String getProblem() {
        return problem;
    }
}
