package org.milena.broker.handler.fetch;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.time.BrokerClock;

/**
 * A fetch request in work: reads, and when there is too little, waits for the partitions to grow or the time to run out.
 *
 * <p>Threading: runs on the connection's event loop; appenders only signal. Partitions of the loop's own directory are read in
 * place ({@link PartitionReads}), those of another directory by that directory's threads, which copy ({@link CopyingReads}).
 */
final class FetchOperation {

    private final RequestContext context;
    private final FetchRequestData request;
    private final CopyBudget budget;
    private final IntSupplier remoteWaitMs;
    private final FetchWait wait;
    private final PartitionReads reads;
    private final FetchResponseBuilder answer;
    /** Null when the client is served without one. */
    private final FetchSession session;
    /** Takes over when idle partitions of the session have changed. */
    private final Function<List<FetchPartition>, FetchOperation> successor;
    /** Null as long as nothing had to be copied. */
    private CopyingReads copies;
    private boolean finished;

    /**
     * @param session       null when the client is served without one
     * @param deadlineNanos until when the client waits
     * @param remoteWaitMs  {@code remote.fetch.max.wait.ms}
     */
    FetchOperation(RequestContext context, FetchRequestData request, PartitionLookup lookup, TopicMetrics metrics, BrokerClock clock,
                   FetchSessionCache sessions, FetchSession session, boolean full, List<FetchPartition> wanted, int maxBytes, CopyBudget budget,
                   PartitionReader reader, long deadlineNanos, IntSupplier remoteWaitMs) {
        this.context = context;
        this.request = request;
        this.budget = budget;
        this.remoteWaitMs = remoteWaitMs;
        this.wait = new FetchWait(context, metrics, clock, deadlineNanos, reader.follows(), this::read);
        // Chance comes from the clock, so that a simulation can repeat it.
        int first = session != null || wanted.size() < 2 ? 0 : new SplittableRandom(clock.nanoTime()).nextInt(wanted.size());
        this.reads = new PartitionReads(wanted, first, maxBytes, lookup, reader, wait);
        this.answer = new FetchResponseBuilder(sessions, session, full, context, metrics, lookup.replicas()::metadata);
        this.session = session;
        this.successor = active -> new FetchOperation(context, request, lookup, metrics, clock, sessions, session, full, active, maxBytes, budget,
                reader, deadlineNanos, remoteWaitMs);
    }

    void start() {
        if (session != null) {
            session.notifyOnChange(wait);
        }
        read();
    }

    /** Reads everything once, then decides. */
    private void read() {
        if (finished || !wait.beginRead()) {
            return;
        }
        List<Integer> toCopy = reads.readWithoutCopying();
        if (toCopy == null) {
            decide();
            return;
        }
        if (copies == null) {
            copies = new CopyingReads(context, reads, wait, budget, request.maxWaitMs(), this::decide);
        }
        copies.start(toCopy);
    }

    private void decide() {
        List<RemotePendingException> downloads = reads.downloads();
        boolean awaitsDownloads = !downloads.isEmpty() && reads.isEmpty() && wait.awaitsDownloads(remoteWaitMs);
        if (!awaitsDownloads && (wait.expired() || reads.canComplete(request.minBytes()))) {
            end();
            context.reply(context.quota().admitFetch(reads.bytes()) ? answer.build(reads) : answer.buildThrottled(reads));
            return;
        }
        reads.release();
        if (session != null && session.hasIdleChanged()) {
            end();
            context.executor().execute(() -> successor.apply(session.activateChanged()).start()); // the loop's other tasks go first
        } else if (wait.registered()) {
            downloads.forEach(download -> download.ready().thenRun(wait::signal));
            wait.endRead();
        } else {
            wait.register(reads.partitions());
            context.onClose(this::abandon); // at once, when the connection has closed during the read
            wait.readAgain();
        }
    }

    private void abandon() {
        if (!finished) {
            end();
            reads.release();
        }
    }

    private void end() {
        finished = true;
        if (session != null) {
            session.stopNotifying(wait);
        }
        if (copies != null) {
            copies.close();
        }
        wait.close(reads.partitions());
    }
}
