package org.milena.broker.replication;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The steps of reconciliation with the metadata that have failed on this broker. Each is retried until it succeeds or is no longer needed; nothing is
 * scheduled while there are none. Thread-safe.
 */
final class FailedSteps {

    private final Consumer<Runnable> later;
    /** What repeats each failed step, by the partition or topic id that it concerns. */
    private final Map<Object, Runnable> due = new ConcurrentHashMap<>();
    private final Map<Object, String> causes = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** @param later runs a task after a pause, on the thread that publishes metadata images */
    FailedSteps(Consumer<Runnable> later) {
        this.later = later;
    }

    /**
     * @param retry must report its outcome here again
     * @return whether this is news that should be logged: the step has not failed with this cause before
     */
    boolean failed(Object subject, Throwable cause, Runnable retry) {
        boolean isNews = !cause.toString().equals(causes.put(subject, cause.toString()));
        due.put(subject, retry);
        if (scheduled.compareAndSet(false, true)) {
            later.accept(this::retry);
        }
        return isNews;
    }

    /** The step has succeeded, or is not needed any more. */
    void resolved(Object subject) {
        due.remove(subject);
        causes.remove(subject);
    }

    private void retry() {
        scheduled.set(false);
        for (Object subject : List.copyOf(due.keySet())) {
            Runnable step = due.remove(subject);
            if (step != null) {
                step.run();
            }
        }
    }
}
