package org.milena.registry.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.registry.SchemaStorage.Topic;

/**
 * Keeps a {@link RegistryState} in step with the topic, on the threads of its callers. Callers that arrive during a catch-up share the next one.
 *
 * <p>The topic is read again from its start if it was recreated or truncated, or if tombstones may have expired since the last catch-up. The former
 * state stays visible until the new one is complete.
 */
public final class LogReader {

    private static final Logger LOG = System.getLogger(LogReader.class.getName());

    private final SchemaStorage storage;
    private final long maxBytes;
    private final Lock lock = new ReentrantLock();
    private final AtomicLong arrivals = new AtomicLong();
    private volatile RegistryState published = new RegistryState(null, 0);

    // Guarded by the lock.
    private Replay replay = new Replay(published);
    private long served;
    private int leaderEpoch;
    private long readAtNanos;
    private StoredRecord lastRecord;

    /** @param maxBytes the estimated size of the state at which reading fails, so that the server does not run out of memory */
    public LogReader(SchemaStorage storage, long maxBytes) {
        this.storage = storage;
        this.maxBytes = maxBytes;
    }

    /** The state of the last catch-up. */
    public RegistryState state() {
        return published;
    }

    /** Returns a state that has every change that was acknowledged before this call, by any broker. */
    public RegistryState catchUp(Duration timeout) {
        return catchUp(new Deadline(timeout));
    }

    RegistryState catchUp(Deadline deadline) {
        long arrival = arrivals.incrementAndGet();
        deadline.lock(lock);
        try {
            while (served < arrival) {
                long waiting = arrivals.get();
                try {
                    if (readToEnd(deadline)) {
                        published = replay.state();
                        served = waiting;
                    } else {
                        deadline.backOff("This broker's metadata of topic " + SchemaStorage.TOPIC + " is not up to date");
                    }
                } catch (OperationException e) {
                    deadline.backOff(e);
                }
            }
            return published;
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if it must be tried again. */
    private boolean readToEnd(Deadline deadline) {
        Topic topic = storage.topic().orElse(null);
        if (topic == null) {
            if (replay.state().topicId() != null) {
                restart(null);
            }
            return !deadline.await(storage.exists());
        }
        if (topic.partitions() != 1) {
            throw Deadline.unavailable("Topic " + SchemaStorage.TOPIC + " has " + topic.partitions() + " partitions, but a registry's topic has one. "
                    + "Delete it if no other registry uses it");
        }
        long end = deadline.await(storage.endOffset());
        if (!topic.id().equals(replay.state().topicId()) || !canContinue(topic, end, deadline)) {
            restart(topic.id());
        }
        leaderEpoch = topic.leaderEpoch();
        RegistryState state = replay.state();
        while (state.nextOffset() < end) {
            RecordPage page = deadline.await(storage.read(state.nextOffset(), RecordQuery.MAX_RECORDS));
            if (page.next() <= state.nextOffset() || !storage.topic().map(Topic::id).equals(Optional.of(topic.id()))) {
                return false;
            }
            apply(page);
        }
        replay.reportUnconfirmedConfigs();
        readAtNanos = System.nanoTime();
        return true;
    }

    private boolean canContinue(Topic topic, long end, Deadline deadline) {
        long next = replay.state().nextOffset();
        if (end > next && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - readAtNanos) > topic.tombstoneRetentionMs() / 2
                && replay.state() == published) {
            return false;
        }
        if (end < next) {
            LOG.log(Level.WARNING, "Topic {0} now ends at offset {1}, before offset {2}: schemas were lost, and their ids may be assigned again. "
                    + "Import them from a backup", SchemaStorage.TOPIC, String.valueOf(end), String.valueOf(next));
            return false;
        }
        if (topic.leaderEpoch() == leaderEpoch || lastRecord == null) {
            return true;
        }
        List<StoredRecord> now = deadline.await(storage.read(lastRecord.offset(), 1)).records(); // an unclean election may have rewritten the tail
        return !now.isEmpty() && now.get(0).offset() == lastRecord.offset() && now.get(0).timestamp().equals(lastRecord.timestamp())
                && Arrays.equals(now.get(0).key(), lastRecord.key()) && Arrays.equals(now.get(0).value(), lastRecord.value());
    }

    private void restart(String topicId) {
        replay = new Replay(new RegistryState(topicId, published.deletions() + 1));
        lastRecord = null;
    }

    private void apply(RecordPage page) {
        for (StoredRecord record : page.records()) {
            if (replay.state().estimatedBytes() > maxBytes) {
                throw Deadline.unavailable("The schemas in topic " + SchemaStorage.TOPIC + " need more than " + (maxBytes >> 20)
                        + " MB of memory. Increase the server's heap");
            }
            replay.apply(record);
            replay.state().advanceTo(record.offset() + 1);
            lastRecord = record;
        }
        replay.state().advanceTo(page.next());
    }
}
