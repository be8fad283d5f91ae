package org.milena.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.client.TopicTail.Progress;

/**
 * One tail's position in one partition. It takes what {@code read_uncommitted} fetches return, and passes on the committed records, so that an open
 * transaction does not hide the records behind it. One thread feeds it, and any thread may ask for its progress.
 *
 * <p>The records of a transaction are held until its marker. If they exceed the memory limit, they are dropped, and read again after a commit.
 *
 * <p>A commit returns before its markers are written, so the sender's next record can precede them in the log. A record therefore overtakes an open
 * transaction for the same destination only after {@link #GRACE_NANOS}, or when the waiting records exceed the memory limit. That time counts only
 * up to the latest fetch that has reached the high watermark, so neither a backlog nor an outage changes the order.
 */
final class TailPartition {

    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A transaction that has written nothing for so long is overtaken at once, so that it does not add latency for days. */
    static final long IN_DOUBT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The records of one transaction for one destination, or a single record outside of transactions. */
    private static final class Run {

        private final String destination;
        private final long producerId;
        private final long firstOffset;
        private long lastOffset;
        /** Null if they must be read again. */
        private List<ConsumedRecord> records = new ArrayList<>(1);
        private long bytes;
        /** When its latest record or its marker was read. */
        private long readNanos;
        private boolean open = true;

        private Run(String destination, long producerId, long firstOffset) {
            this.destination = destination;
            this.producerId = producerId;
            this.firstOffset = firstOffset;
        }

        private void add(ConsumedRecord record, long nowNanos) {
            lastOffset = record.offset();
            readNanos = nowNanos;
            if (records != null) {
                records.add(record);
                bytes += record.sizeInMemory();
            }
        }
    }

    private final Function<ConsumedRecord, String> destinationOf;
    private final Consumer<ConsumedRecord> receiver;
    /** Applies to open transactions, and again to the committed records that wait behind them. */
    private final long maxBytes;
    /** By destination, in the order of their first offsets. No list is empty. */
    private final Map<String, List<Run>> held = new HashMap<>();
    /** By producer id and destination. */
    private final Map<Long, Map<String, Run>> open = new HashMap<>();
    private long position;
    private long openBytes;
    private long waitingBytes;
    /** The committed run that is being read again, or null. Nothing else is read meanwhile. */
    private Run rereading;
    private long rereadOffset;
    /** All markers that were in the log at this time have been read. */
    private long caughtUpNanos;
    /** When the tail first caught up after its latest failure. */
    private long resumedNanos;
    /** Why fetches fail; null if they do not. */
    private volatile ClientException failure;
    /** Whether a fetch has failed since the tail last caught up. */
    private boolean interrupted;
    private int failures;
    private long retryAtNanos;

    /** @param destinationOf returns null for a record that is not wanted */
    TailPartition(long start, long maxBytes, Function<ConsumedRecord, String> destinationOf, Consumer<ConsumedRecord> receiver, long nowNanos) {
        this.position = start;
        this.maxBytes = maxBytes;
        this.destinationOf = destinationOf;
        this.receiver = receiver;
        this.caughtUpNanos = nowNanos;
        this.resumedNanos = nowNanos;
        this.retryAtNanos = nowNanos;
    }

    /** The offset that is needed next. A response can be fed to this if it begins there or earlier. */
    synchronized long nextOffset() {
        return rereading == null ? position : rereadOffset;
    }

    /** @param producerId {@link RecordBatch#NO_PRODUCER_ID} unless the record belongs to a transaction */
    synchronized void read(ConsumedRecord record, long producerId, long nowNanos) {
        if (record.next() <= nextOffset()) {
            return;
        }
        advance(record.next());
        String destination = destinationOf.apply(record);
        if (destination == null) {
            return;
        }
        if (rereading != null) {
            if (producerId == rereading.producerId && record.offset() <= rereading.lastOffset && destination.equals(rereading.destination)) {
                receiver.accept(record);
            }
        } else if (producerId != RecordBatch.NO_PRODUCER_ID) {
            holdUntilMarker(record, producerId, destination, nowNanos);
        } else if (held.containsKey(destination)) {
            Run single = hold(destination, producerId, record.offset());
            single.add(record, nowNanos);
            single.open = false;
            waitingBytes += single.bytes;
        } else {
            receiver.accept(record);
        }
    }

    private void holdUntilMarker(ConsumedRecord record, long producerId, String destination, long nowNanos) {
        Run run = open.computeIfAbsent(producerId, id -> new HashMap<>()).computeIfAbsent(destination, key -> hold(key, producerId, record.offset()));
        openBytes -= run.bytes;
        run.add(record, nowNanos);
        if (openBytes + run.bytes > maxBytes) {
            run.records = null;
            run.bytes = 0;
        }
        openBytes += run.bytes;
    }

    private Run hold(String destination, long producerId, long firstOffset) {
        Run run = new Run(destination, producerId, firstOffset);
        held.computeIfAbsent(destination, key -> new LinkedList<>()).add(run);
        return run;
    }

    /** The transaction may have begun before this tail. Only its records from the tail's start on are passed on. */
    synchronized void marker(long offset, long producerId, boolean committed, long nowNanos) {
        if (rereading == null && offset >= position) {
            position = offset + 1;
            decide(producerId, committed, nowNanos);
        }
    }

    private void decide(long producerId, boolean committed, long nowNanos) {
        for (Run run : open.getOrDefault(producerId, Map.of()).values()) {
            openBytes -= run.bytes;
            run.open = false;
            run.readNanos = nowNanos;
            if (committed) {
                waitingBytes += run.bytes;
            } else {
                List<Run> runs = held.get(run.destination);
                runs.remove(run);
                if (runs.isEmpty()) {
                    held.remove(run.destination);
                }
            }
        }
        open.remove(producerId);
    }

    /**
     * Ends a response, and passes on the held records that need not wait any longer.
     *
     * @param next      the offset up to which the response was read
     * @param sentNanos when its request was sent
     */
    synchronized void endOfResponse(long next, long highWatermark, long sentNanos) {
        failure = null;
        failures = 0;
        advance(next);
        if (rereading == null && position >= highWatermark && sentNanos - caughtUpNanos > 0) {
            caughtUpNanos = sentNanos;
            resumedNanos = interrupted ? sentNanos : resumedNanos;
            interrupted = false;
        }
        release();
    }

    private void advance(long next) {
        if (rereading == null) {
            position = Math.max(position, next);
        } else {
            rereadOffset = Math.max(rereadOffset, next);
        }
    }

    /** Passes on the held records that need not wait any longer. */
    synchronized void release() {
        if (rereading != null && rereadOffset > rereading.lastOffset) {
            rereading = null;
        }
        for (Iterator<List<Run>> each = held.values().iterator(); rereading == null && each.hasNext();) {
            List<Run> runs = each.next();
            release(runs);
            if (runs.isEmpty()) {
                each.remove();
            }
        }
    }

    private void release(List<Run> runs) {
        boolean markerExpected = false;
        for (Iterator<Run> each = runs.iterator(); rereading == null && each.hasNext();) {
            Run run = each.next();
            if (run.open) {
                markerExpected |= age(run) < IN_DOUBT_NANOS;
                continue;
            }
            if (markerExpected && age(run) < GRACE_NANOS && waitingBytes <= maxBytes) {
                return;
            }
            each.remove();
            waitingBytes -= run.bytes;
            if (run.records == null) {
                rereading = run;
                rereadOffset = run.firstOffset;
            } else {
                run.records.forEach(receiver);
            }
        }
    }

    private long age(Run run) {
        return Math.min(caughtUpNanos - run.readNanos, caughtUpNanos - resumedNanos);
    }

    /** The log does not have the next offset, and goes on at this one. The markers of the open transactions may be gone too. */
    synchronized void continueAt(long offset, long nowNanos) {
        if (rereading != null && offset > rereadOffset) {
            rereadOffset = offset;
        } else {
            rereading = null;
            position = offset;
            for (long producerId : List.copyOf(open.keySet())) {
                decide(producerId, false, nowNanos);
            }
        }
        release();
    }

    /** A new leader gets its markers late, so the grace begins again. */
    synchronized void failed(ClientException cause, ClientConfig config, long nowNanos) {
        failure = cause;
        interrupted = true;
        retryAtNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(config.backoff(failures++));
    }

    /** Nothing is fetched for it until then. */
    synchronized long retryAtNanos() {
        return retryAtNanos;
    }

    ClientException failure() {
        return failure;
    }

    /** How far the records of a destination below this offset have been passed on. */
    synchronized Progress progress(String destination, long endOffset) {
        if (position < endOffset || rereading != null) {
            return Progress.BEHIND;
        }
        Progress progress = Progress.COMPLETE;
        for (Run run : held.getOrDefault(destination, List.of())) {
            if (run.firstOffset >= endOffset) {
                break;
            }
            if (!run.open) {
                return Progress.BEHIND;
            }
            progress = Progress.UNDECIDED;
        }
        return progress;
    }
}
