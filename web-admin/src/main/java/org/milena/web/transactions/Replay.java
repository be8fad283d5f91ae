package org.milena.web.transactions;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import org.milena.web.page.Answers;

/**
 * Sends dead letters to the topic that they came from, one after the other, and marks them. It marks up to {@value #AT_ONCE} at a time, after they
 * were sent: if the server dies in between, so many may be sent again by the next replay, but none is lost.
 */
public final class Replay implements Runnable {

    static final int AT_ONCE = 100;
    private static final System.Logger LOG = System.getLogger(Replay.class.getName());

    /** Whether it is done. */
    public enum State {
        RUNNING, DONE, STOPPED, FAILED,
        /** It has stopped where no more marks can be kept: so many that were not replayed lie between those that were. */
        SCATTERED
    }

    /** Where a dead letter is in its topic. */
    record Place(int partition, long offset) {
    }

    private final TopicOperations topics;
    private final RecordOperations records;
    private final GroupOperations groups;
    private final Caller caller;
    private final String topic;
    private final List<Place> chosen;
    private final Map<String, Integer> partitions = new HashMap<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile State state = State.RUNNING;
    private volatile boolean stopped;
    private boolean scattered;
    private volatile long sent;
    private volatile long left;
    private volatile String problem;

    /** @param chosen null for all that wait when it begins: what fails again meanwhile is not sent a second time */
    Replay(TopicOperations topics, RecordOperations records, GroupOperations groups, Caller caller, String topic, List<Place> chosen) {
        this.topics = topics;
        this.records = records;
        this.groups = groups;
        this.caller = caller;
        this.topic = topic;
        this.chosen = chosen;
    }

    @Override
    public void run() {
        try {
            ReplayMarks marks = ReplayMarks.read(groups, caller, topic);
            List<Partition> all = Answers.of(topics.describe(caller, topic)).partitions();
            // Nothing is sent unless the caller may record it, and the group's lag then covers every partition.
            all.forEach(partition -> marks.add(partition.index(), 0, 0));
            marks.write();
            try {
                if (chosen == null) {
                    all.forEach(partition -> sendAll(partition.index(), marks));
                } else {
                    sendChosen(marks);
                }
            } finally {
                marks.write();
            }
            state = scattered ? State.SCATTERED : stopped ? State.STOPPED : State.DONE;
        } catch (OperationException e) {
            problem = e.getMessage();
            state = State.FAILED;
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "The replay of dead letters from " + topic + " failed", e);
            problem = e.toString();
            state = State.FAILED;
        } finally {
            end.countDown();
        }
    }

    private void sendChosen(ReplayMarks marks) {
        for (Place place : chosen) {
            if (stopped) {
                return;
            }
            marks.add(place.partition(), 0, Answers.of(records.offsets(caller, topic, place.partition())).first());
            if (!marks.contains(place.partition(), place.offset())) {
                RecordPage page = Answers.of(records.read(caller, new RecordQuery(topic, place.partition(), place.offset(), 1, true)));
                if (!page.records().isEmpty() && page.records().get(0).offset() == place.offset()) {
                    send(place.partition(), page.records().get(0), page.next(), marks);
                }
            }
        }
    }

    private void sendAll(int partition, ReplayMarks marks) {
        Offsets offsets = Answers.of(records.offsets(caller, topic, partition));
        marks.add(partition, 0, offsets.first());
        long position = marks.first(partition);
        while (position < offsets.stableEnd() && !stopped) {
            RecordPage page = Answers.of(records.read(caller, new RecordQuery(topic, partition, position, AT_ONCE, true)));
            List<StoredRecord> found = page.records().stream().filter(record -> record.offset() < offsets.stableEnd()).toList();
            marks.add(partition, position, found.isEmpty() ? Math.min(page.next(), offsets.stableEnd()) : found.get(0).offset());
            for (int i = 0; i < found.size() && !stopped; i++) {
                long next = i + 1 < found.size() ? found.get(i + 1).offset() : Math.min(page.next(), offsets.stableEnd());
                if (!marks.contains(partition, found.get(i).offset())) {
                    send(partition, found.get(i), next, marks);
                }
            }
            marks.write();
            position = page.next();
        }
    }

    private void send(int partition, StoredRecord record, long next, ReplayMarks marks) {
        DeadLetter letter = DeadLetter.of(partition, record, false);
        if (letter.obstacle() == null && letter.truncated()) {
            letter = DeadLetter.of(partition, Answers.of(records.readLarge(caller, topic, partition, record.offset())).records().stream()
                    .filter(whole -> whole.offset() == record.offset()).findFirst().orElse(record), false);
        }
        if (letter.obstacle() != null || letter.truncated()) {
            left = left + 1;
            return;
        }
        if (!marks.hasRoom(partition)) {
            scattered = true;
            stopped = true;
            return;
        }
        produce(letter.topic(), letter.again(partitions.computeIfAbsent(letter.topic(),
                name -> Answers.of(topics.describe(caller, name)).partitions().size())));
        marks.add(partition, record.offset(), next);
        sent = sent + 1;
    }

    /** The original record may have fitted into its topic only because it was compressed. */
    private void produce(String original, NewRecord record) {
        try {
            Answers.of(records.send(caller, original, record));
        } catch (OperationException e) {
            if (!"MESSAGE_TOO_LARGE".equals(e.error())) {
                throw e;
            }
            Answers.of(records.sendCompressed(caller, original, record));
        }
    }

    /** After the record that is being sent. */
    void stop() {
        stopped = true;
    }

    /** Waits a moment for its end. */
    void await(long millis) {
        try {
            end.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public State getState() {
        return state;
    }

    /** How many were sent so far. */
    public long getSent() {
        return sent;
    }

    /** How many can't be sent from here, and still wait. */
    public long getLeft() {
        return left;
    }

    /** Why it failed; null when it did not. */
    public String getProblem() {
        return problem;
    }
}
