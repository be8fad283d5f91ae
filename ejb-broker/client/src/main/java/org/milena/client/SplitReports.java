package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ReportSplitTransactionRequestData;
import org.milena.protocol.message.ReportSplitTransactionResponseData;

/**
 * Reports a resource manager's split transactions, and keeps each report until a broker has recorded it. Throws nothing. Thread-safe.
 *
 * <p>Reports go to the transaction coordinator of the resource manager's name, so a repeat normally reaches the broker that remembers the first
 * attempt. Nothing is sent to a coordinator that does not list the API. Such a report waits, because that broker may be upgraded.
 */
final class SplitReports {

    static final int MAX_PENDING = 1_000;
    /** Repeats run on threads that poll or send, which a broker that hangs must not delay every time. */
    static final long RETRY_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger LOG = System.getLogger(SplitReports.class.getName());

    private final String resourceManager;
    private final LongSupplier nanoTime;
    /** A thread removes a request while it sends it. */
    private final BlockingQueue<ReportSplitTransactionRequestData> pending = new LinkedBlockingQueue<>(MAX_PENDING);
    private volatile long nextRepeatNanos;

    SplitReports(String resourceManager, LongSupplier nanoTime) {
        this.resourceManager = resourceManager;
        this.nanoTime = nanoTime;
        this.nextRepeatNanos = nanoTime.getAsLong();
    }

    void report(Cluster cluster, SplitTransaction split, Deadline deadline) {
        sendOrKeep(cluster, request(split), deadline);
    }

    /** Repeats each pending report once, unless the broker is unavailable or refuses one. */
    void repeat(Cluster cluster, Deadline deadline) {
        if (!hasPending() || nanoTime.getAsLong() - nextRepeatNanos < 0) {
            return;
        }
        for (int left = pending.size(); left > 0 && !deadline.over(); left--) {
            ReportSplitTransactionRequestData request = pending.poll();
            if (request == null || !sendOrKeep(cluster, request, deadline)) {
                return;
            }
        }
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Returns whether the broker accepts reports now. */
    private boolean sendOrKeep(Cluster cluster, ReportSplitTransactionRequestData request, Deadline deadline) {
        try {
            Errors error = Uninterrupted.ask(deadline, () -> send(cluster, request, deadline));
            if (error == Errors.NONE) {
                return true;
            }
            if (error == Errors.COORDINATOR_LOAD_IN_PROGRESS) { // the broker is looking for an earlier attempt
                keep(request);
                return true;
            }
            LOG.log(Level.DEBUG, "Split transaction {0} is not reported yet: {1}", request.xid(), error);
        } catch (ClientException | RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "Split transaction " + request.xid() + " is not reported yet", e);
        }
        cluster.forgetTransactionalId(resourceManager);
        keep(request);
        return false;
    }

    private void keep(ReportSplitTransactionRequestData request) {
        nextRepeatNanos = nanoTime.getAsLong() + RETRY_BACKOFF_NANOS;
        if (!pending.offer(request)) {
            LOG.log(Level.WARNING, "Split transaction " + request.xid() + " of " + resourceManager + " will be missing from the console and "
                    + "the metrics: " + MAX_PENDING + " other reports are waiting for a broker. Find the split transactions in this log");
        }
    }

    private Errors send(Cluster cluster, ReportSplitTransactionRequestData request, Deadline deadline) throws ClientException {
        BrokerConnection broker = cluster.transactionCoordinator(resourceManager, deadline);
        if (!broker.serves(PrivateApiKey.REPORT_SPLIT_TRANSACTION)) {
            return Errors.UNSUPPORTED_VERSION;
        }
        try {
            return Errors.forCode(broker.send(request, ReportSplitTransactionResponseData.class).await(deadline).errorCode());
        } catch (ClientException | RuntimeException e) {
            request.setRepeated(true); // only the response may have been lost
            throw e;
        }
    }

    private ReportSplitTransactionRequestData request(SplitTransaction split) {
        return new ReportSplitTransactionRequestData()
                .setResourceManager(resourceManager)
                .setXid(truncate(split.xid(), MessageLimits.XA_NAME_CHARS))
                .setCommitted(split.committed())
                .setSource(truncate(split.source(), MessageLimits.XA_NAME_CHARS))
                .setRecords(truncate(split.records(), MessageLimits.TEXT_CHARS))
                .setCause(truncate(split.cause(), MessageLimits.TEXT_CHARS))
                .setTimeMs(split.timeMs());
    }

    private static String truncate(String text, int maxLength) {
        return text == null ? "" : MessageLimits.truncate(text, maxLength);
    }
}
