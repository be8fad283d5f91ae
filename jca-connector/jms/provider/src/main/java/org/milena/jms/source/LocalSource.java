package org.milena.jms.source;

import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.milena.client.ClientException;
import org.milena.client.TopicTail.Progress;
import org.milena.jms.error.JmsErrors;

/** One consumer's use of a {@link LocalQueue}. A record that is taken is gone from the queue, unless it is put back for a redelivery. */
final class LocalSource implements MessageSource {

    /** A commit returns before its markers are written, so a probe waits so long for an open transaction with records for this destination. */
    private static final long MARKER_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LocalQueue queue;
    private final TailReceiver receiver;
    private final String destination;
    private final Predicate<Receipt> filter;
    private final Runnable available;
    private final Runnable onClose;
    private Map<Integer, Long> probeEnds = Map.of();
    /** When the probe began, or last found the tail behind. */
    private long behindNanos;

    /**
     * @param destination as the receiver's sink names it
     * @param filter      the records that fail it stay in the queue
     */
    LocalSource(LocalQueue queue, TailReceiver receiver, String destination, Predicate<Receipt> filter, Runnable available, Runnable onClose) {
        this.queue = queue;
        this.receiver = receiver;
        this.destination = destination;
        this.filter = filter;
        this.available = available;
        this.onClose = onClose;
    }

    void wake() {
        available.run();
    }

    @Override
    public Receipt poll() throws JMSException {
        return queue.take(this, filter);
    }

    @Override
    public void cancel() {
        queue.cancel(this);
    }

    @Override
    public boolean fetchesOnDemand() {
        return false;
    }

    @Override
    public void probe() throws JMSException {
        try {
            Map<Integer, Long> ends = receiver.tail().endOffsets();
            synchronized (this) {
                probeEnds = ends;
                behindNanos = System.nanoTime();
            }
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
    }

    @Override
    public synchronized boolean isProbing() {
        receiver.onProgress(available);
        Progress progress = receiver.tail().progress(destination, probeEnds);
        if (progress == Progress.BEHIND) {
            behindNanos = System.nanoTime();
        }
        return progress != Progress.COMPLETE && System.nanoTime() - behindNanos < MARKER_NANOS;
    }

    @Override
    public ClientException outage() {
        return receiver.tail().outage();
    }

    @Override
    public void accept(Receipt receipt) {
        // It has left the queue already.
    }

    @Override
    public void committed(Receipt receipt) {
        // It has left the queue already.
    }

    @Override
    public void redeliver(List<Receipt> receipts, boolean counted) {
        queue.redeliver(receipts, counted);
    }

    @Override
    public boolean awaitStored(List<Receipt> receipts) {
        return true;
    }

    @Override
    public void close() {
        queue.forget(this);
        onClose.run();
    }
}
