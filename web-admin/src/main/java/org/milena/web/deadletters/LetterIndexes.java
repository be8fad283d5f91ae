package org.milena.web.deadletters;

import java.lang.System.Logger.Level;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.page.Await;

/**
 * Keeps a {@link LetterIndex} for each topic that was counted recently, and refreshes it on an executor, so that an unavailable broker cannot hold
 * up a page. It works only on request. Thread-safe.
 */
final class LetterIndexes {

    private static final System.Logger LOG = System.getLogger(LetterIndexes.class.getName());
    /** The capacities, in small dead letters of about 40 bytes of heap each. Every topic gets the minimum, even beyond the total. */
    private static final int MAX_CAPACITY = 100_000;
    private static final int MIN_CAPACITY = 1_000;
    private static final int TOTAL_CAPACITY = 500_000;
    private static final int MAX_TOPICS = 2 * ListQuery.MAX_SIZE;
    private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(10);
    /** Only reading again shows what compaction has removed. */
    private static final long COMPACTED_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** An older summary is no substitute for a refresh that is slow. */
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** A refresh that has ended. */
    private record Result(LetterSummary summary, long startNanos) {
    }

    /** The refreshes of a topic run one after another, and at most one waits. */
    private static final class Slot {
        private final LetterIndex index = new LetterIndex();
        private CompletableFuture<LetterSummary> last = CompletableFuture.completedFuture(LetterSummary.UNKNOWN);
        private volatile boolean waiting;
        private long usedNanos;
        private long clearedNanos = System.nanoTime();
        private volatile boolean compacted;
        private volatile int weight;
        private volatile Result result;
    }

    private final LetterSources sources;
    private final Executor executor;
    /** The least recently used comes first. */
    private final Map<String, Slot> slots = new LinkedHashMap<>(16, 0.75f, /* accessOrder */ true);

    LetterIndexes(LetterSources sources, Executor executor) {
        this.sources = sources;
        this.executor = executor;
    }

    /** Returns a summary whose refresh began at most {@code maxAgeNanos} ago. It is unknown if the topic cannot be read. */
    synchronized CompletableFuture<LetterSummary> summary(String topic, long maxAgeNanos) {
        Slot slot = slot(topic);
        Result result = slot.result;
        if (result != null && System.nanoTime() - result.startNanos < maxAgeNanos) {
            return CompletableFuture.completedFuture(result.summary);
        }
        if (!slot.waiting || slot.last.isDone()) {
            slot.waiting = true;
            slot.last = slot.last.handleAsync((earlier, failure) -> refresh(topic, slot), executor);
        }
        return slot.last;
    }

    /** Waits for a {@link #summary}. After the deadline, it returns the last one if that is recent. */
    LetterSummary await(String topic, CompletableFuture<LetterSummary> summary, long deadlineNanos) {
        return Await.until(summary, deadlineNanos).orElseGet(() -> {
            Result result = slot(topic).result;
            return result != null && System.nanoTime() - result.startNanos < STALE_NANOS ? result.summary : LetterSummary.UNKNOWN;
        });
    }

    void setCompacted(String topic, boolean compacted) {
        slot(topic).compacted = compacted;
    }

    private synchronized Slot slot(String topic) {
        long now = System.nanoTime();
        Slot slot = slots.computeIfAbsent(topic, name -> new Slot());
        slot.usedNanos = now;
        for (Iterator<Slot> oldest = slots.values().iterator(); now - oldest.next().usedNanos > UNUSED_NANOS || slots.size() > MAX_TOPICS;) {
            oldest.remove();
        }
        return slot;
    }

    private LetterSummary refresh(String topic, Slot slot) {
        slot.waiting = false;
        long startNanos = System.nanoTime();
        if (slot.compacted && startNanos - slot.clearedNanos > COMPACTED_NANOS) {
            slot.clearedNanos = startNanos;
            slot.index.clear();
        }
        LetterSummary summary;
        try {
            summary = slot.index.refresh(new LetterLog(sources, LetterSources.SERVER, topic), capacity(slot));
        } catch (OperationException e) {
            LOG.log(Level.DEBUG, () -> "The dead letters of " + topic + " cannot be counted: " + e.getMessage());
            summary = LetterSummary.UNKNOWN;
        }
        slot.weight = slot.index.weight();
        slot.result = new Result(summary, startNanos);
        return summary;
    }

    private synchronized int capacity(Slot slot) {
        int others = slots.values().stream().filter(other -> other != slot).mapToInt(other -> other.weight).sum();
        return Math.max(MIN_CAPACITY, Math.min(MAX_CAPACITY, TOTAL_CAPACITY - others));
    }
}
