package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.milena.common.LogThrottle;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.ReportPendingCommitsRequestData;
import org.milena.protocol.message.ReportPendingCommitsRequestData.ReportedCommit;
import org.milena.protocol.message.ReportPendingCommitsResponseData;

/**
 * Reports the pending commits of this JVM to every broker of a cluster (decision 100). {@link #run} polls the guards until {@link #close}, and uses
 * no client while nothing is pending. A broker that does not list the API, such as Apache Kafka, gets no report.
 *
 * <p>Each report is attempted once. The next one replaces it, and a broker forgets one that is not repeated.
 */
public final class PendingCommitReporter implements Runnable, AutoCloseable {

    private static final long INTERVAL_MS = 5_000;
    /** For each broker, including a login. */
    private static final long TIMEOUT_MS = 5_000;

    private static final Logger LOG = System.getLogger(PendingCommitReporter.class.getName());

    /** Lends a client of the cluster. */
    @FunctionalInterface
    public interface ClientSource {

        /** Runs the action with a client that stays open until the action returns. */
        void withClient(Consumer<Cluster> action);
    }

    private final String resourceManager;
    private final ClientSource clients;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(10));
    /** Whether a broker may have a report that is not empty. Used only by the polling thread. */
    private boolean hasReported;

    public PendingCommitReporter(String resourceManager, ClientSource clients) {
        this.resourceManager = resourceManager;
        this.clients = clients;
    }

    @Override
    public void run() {
        try {
            while (!closed.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                poll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports the pending commits, or once that the last one is done. Sends nothing if a guard fails, because the number is then unknown. */
    public void poll() {
        try {
            List<PendingCommit> pending = DatabaseGuards.pendingCommits();
            if (hasReported || !pending.isEmpty()) {
                hasReported = !pending.isEmpty();
                clients.withClient(cluster -> sendToAll(cluster, pending));
            }
        } catch (RuntimeException e) {
            onFailure("any broker", e);
        }
    }

    private void sendToAll(Cluster cluster, List<PendingCommit> pending) {
        Set<Integer> brokers;
        try {
            // Only a request timeout closes the connection to a broker that hangs, so that the next report asks another one.
            brokers = cluster.nodeIds(Deadline.fixed(cluster.config().requestTimeoutMs() + TIMEOUT_MS));
        } catch (ClientException e) {
            onFailure("any broker", e);
            return;
        }
        for (int broker : brokers) {
            try {
                send(cluster, broker, pending);
            } catch (ClientException e) {
                onFailure("broker " + broker, e);
            }
        }
    }

    private void send(Cluster cluster, int broker, List<PendingCommit> pending) throws ClientException {
        Deadline deadline = Deadline.fixed(TIMEOUT_MS);
        BrokerConnection connection = cluster.node(broker, deadline);
        if (!connection.serves(PrivateApiKey.REPORT_PENDING_COMMITS)) {
            LOG.log(Level.DEBUG, "Broker {0,number,#} does not support reports of pending commits", broker);
            return;
        }
        Errors error = Errors.forCode(connection.send(request(pending), ReportPendingCommitsResponseData.class).await(deadline).errorCode());
        if (error != Errors.NONE) {
            throw ClientException.of("The report was refused with " + error, error);
        }
    }

    private ReportPendingCommitsRequestData request(List<PendingCommit> pending) {
        long nowMs = System.currentTimeMillis();
        List<ReportedCommit> oldest = pending.stream().sorted(Comparator.comparingLong(PendingCommit::sinceMs)).limit(MessageLimits.PENDING_COMMITS)
                .map(commit -> new ReportedCommit()
                        .setXid(truncate(commit.xid(), MessageLimits.XA_NAME_CHARS))
                        .setDatabase(truncate(commit.database(), MessageLimits.XA_NAME_CHARS))
                        .setAgeMs(nowMs - commit.sinceMs())
                        .setCause(truncate(commit.cause(), MessageLimits.TEXT_CHARS)))
                .toList();
        return new ReportPendingCommitsRequestData()
                .setResourceManager(resourceManager)
                .setCommits(oldest)
                .setTotal(pending.size());
    }

    private static String truncate(String text, int maxLength) {
        return text == null ? "" : MessageLimits.truncate(text, maxLength);
    }

    private void onFailure(String receiver, Exception cause) {
        boolean isWarning = closed.getCount() > 0 && warnings.tryAcquire(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        LOG.log(isWarning ? Level.WARNING : Level.DEBUG, "The pending commits of " + resourceManager + " could not be reported to " + receiver
                + ", so the console and the metrics there may not show them. Look for them in this log. The cause is: " + cause);
    }

    /** Ends {@link #run}. The last report is left to expire, because its commits are not done. */
    @Override
    public void close() {
        closed.countDown();
    }
}
