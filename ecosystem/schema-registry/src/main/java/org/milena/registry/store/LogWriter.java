package org.milena.registry.store;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.registry.SchemaStorage.Entry;
import org.milena.broker.api.registry.SchemaStorage.Topic;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;

/**
 * Makes changes: catches up, plans the records, and appends them on the condition that the log still ends where the plan's state does. If another
 * broker was faster, the change is planned again. So every change has seen all earlier ones, and no id is assigned twice. The lock only keeps this
 * broker's writers from competing with each other.
 */
public final class LogWriter {

    private final SchemaStorage storage;
    private final LogReader reader;
    private final Duration timeout;
    private final Lock lock = new ReentrantLock(true);

    /**
     * The result of a plan.
     *
     * @param changed false if the plan had no records
     */
    public record Written<T>(T result, boolean changed) {
    }

    public LogWriter(SchemaStorage storage, LogReader reader, Duration timeout) {
        this.storage = storage;
        this.reader = reader;
        this.timeout = timeout;
    }

    /** @param plan adds records to the change, or throws. It may be called several times */
    public <T> Written<T> write(Function<Change, T> plan) {
        Deadline deadline = new Deadline(timeout);
        deadline.lock(lock);
        try {
            return write(plan, deadline);
        } finally {
            lock.unlock();
        }
    }

    private <T> Written<T> write(Function<Change, T> plan, Deadline deadline) {
        Written<T> uncertain = null; // an attempt whose append has failed, but may be in the log
        while (true) {
            RegistryState state = reader.catchUp(deadline);
            long end = state.nextOffset();
            Change change = new Change(state, storage.isUpgradeFinished(), storage.canRefuseAmbiguous(), storage.restoreGeneration());
            T result;
            try {
                result = plan.apply(change);
            } catch (RegistryException e) {
                if (uncertain != null && e.error().status() == RegistryError.NOT_FOUND.status()) { // that attempt has deleted it
                    return uncertain;
                }
                throw e;
            }
            if (change.isEmpty()) {
                return new Written<>(result, uncertain != null);
            }
            try {
                if (state.topicId() == null) {
                    deadline.await(storage.create());
                    deadline.backOff("Topic " + SchemaStorage.TOPIC + " is being created");
                } else if (append(change, end, deadline)) {
                    catchUpAfterCommit(deadline);
                    return new Written<>(result, true);
                } else {
                    deadline.backOff("Topic " + SchemaStorage.TOPIC + " has records that are not committed yet");
                }
            } catch (OperationException e) {
                uncertain = state.topicId() == null ? uncertain : new Written<>(result, true);
                deadline.backOff(e);
            }
        }
    }

    private boolean append(Change change, long end, Deadline deadline) {
        if (storage.topic().filter(topic -> !topic.owned()).isPresent()) {
            throw RegistryError.NOT_PERMITTED.exception("The registry is read-only, because Milena did not create topic " + SchemaStorage.TOPIC
                    + ". Stop whatever writes to it, then have an administrator take it over in the console or by POST /registry/takeover");
        }
        long expected = end;
        for (List<Entry> batch : change.batches()) {
            if (!deadline.await(storage.append(change.state().topicId(), expected, batch))) {
                return false;
            }
            expected += batch.size();
        }
        return true;
    }

    /** Lets this broker's validation see the change at once. */
    private void catchUpAfterCommit(Deadline deadline) {
        try {
            reader.catchUp(deadline);
        } catch (RegistryException e) {
            // the change is committed, and the next request catches up
        }
    }

    /** Makes this cluster the topic's only writer. */
    public void takeOver(Caller caller) {
        Deadline deadline = new Deadline(timeout);
        if (reader.catchUp(deadline).topicId() == null) {
            throw RegistryError.NOT_PERMITTED.exception("There is no topic " + SchemaStorage.TOPIC + " to take over");
        }
        while (!storage.topic().map(Topic::owned).orElse(false)) {
            try {
                deadline.await(storage.takeOver(caller));
                deadline.backOff("This broker has not received the new owner of topic " + SchemaStorage.TOPIC + " yet");
            } catch (OperationException e) {
                deadline.backOff(e);
            }
        }
        write(change -> {
            change.recordHighestId();
            return null;
        });
    }
}
