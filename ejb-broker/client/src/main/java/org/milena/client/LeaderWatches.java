package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ShareWatches.Watch;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.WatchShareRecordsRequestData;
import org.milena.protocol.message.WatchShareRecordsRequestData.AddedWatch;
import org.milena.protocol.message.WatchShareRecordsResponseData;
import org.milena.protocol.message.WatchShareRecordsResponseData.EndedWatch;

/** The watches at one broker. Its thread sends their changes and receives their ends. The monitor is not held during I/O or a callback. */
final class LeaderWatches implements Runnable {

    private static final Logger LOG = System.getLogger(LeaderWatches.class.getName());

    private static final int MAX_WAIT_MS = 5_000;
    private static final long CONNECT_MS = 5_000;
    private static final long RETRY_MS = 500;

    private final ShareWatches owner;
    private final int broker;
    private final Map<Long, Watch> watches = new HashMap<>();
    private final Set<Watch> unsent = new LinkedHashSet<>();
    private final List<Long> removed = new ArrayList<>();
    private CompletableFuture<Void> changed = new CompletableFuture<>();
    private boolean running;

    LeaderWatches(ShareWatches owner, int broker) {
        this.owner = owner;
        this.broker = broker;
    }

    /** Returns true if the caller must have a thread run this, or {@link #abandon} it. */
    synchronized boolean add(Watch watch) {
        watches.put(watch.id, watch);
        unsent.add(watch);
        changed.complete(null);
        boolean starts = !running;
        running = true;
        return starts;
    }

    synchronized void remove(Watch watch) {
        if (watches.remove(watch.id) != null && !unsent.remove(watch)) {
            removed.add(watch.id);
            changed.complete(null);
        }
    }

    void abandon() {
        endAll(Errors.NETWORK_EXCEPTION, false);
    }

    private void endAll(Errors outcome, boolean goesOn) {
        List<Watch> ended;
        synchronized (this) {
            ended = List.copyOf(watches.values());
            watches.clear();
            unsent.clear();
            removed.clear();
            running = goesOn;
        }
        ended.forEach(watch -> watch.end(outcome));
    }

    @Override
    public void run() {
        boolean finished = false;
        try {
            while (!finishIfUnused()) {
                try {
                    serve();
                } catch (ClientException e) {
                    LOG.log(Level.DEBUG, "Broker " + broker + " watches no partitions for this client", e);
                    endAll(e.error() == Errors.UNSUPPORTED_VERSION ? e.error() : Errors.NETWORK_EXCEPTION, true);
                    Thread.sleep(RETRY_MS);
                }
            }
            finished = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!finished) {
                abandon();
            }
        }
    }

    private synchronized boolean finishIfUnused() {
        running = !watches.isEmpty();
        return !running;
    }

    /** Returns when nothing is watched. */
    private void serve() throws ClientException, InterruptedException {
        Cluster cluster = owner.cluster();
        Deadline deadline = Deadline.after(CONNECT_MS);
        cluster.metadata(new MetadataRequestData().setAllowAutoTopicCreation(false).setTopics(List.of()), deadline);
        BrokerConnection connection = cluster.leader(broker, deadline);
        if (!connection.serves(PrivateApiKey.WATCH_SHARE_RECORDS)) {
            throw ClientException.of(connection.endpoint() + " cannot watch partitions", Errors.UNSUPPORTED_VERSION);
        }
        try {
            exchange(connection, Math.min(MAX_WAIT_MS, cluster.config().requestTimeoutMs() / 2));
        } catch (ClientException e) {
            connection.close(); // ends the watches that the broker still has
            throw e;
        }
    }

    private void exchange(BrokerConnection connection, int maxWaitMs) throws ClientException, InterruptedException {
        Deque<BrokerConnection.Answer<WatchShareRecordsResponseData>> inFlight = new ArrayDeque<>();
        while (true) {
            if (connection.isRetired()) {
                throw ClientException.of("The login at " + connection.endpoint() + " is about to expire", Errors.NETWORK_EXCEPTION);
            }
            WatchShareRecordsRequestData request = inFlight.size() < 2 ? nextRequest(inFlight.isEmpty(), maxWaitMs) : null;
            if (request != null) {
                inFlight.add(connection.send(request, WatchShareRecordsResponseData.class));
            } else if (inFlight.isEmpty()) {
                return;
            } else {
                await(inFlight.peek().arrival(), inFlight.size() < 2, maxWaitMs);
            }
            while (!inFlight.isEmpty() && inFlight.peek().isThere()) {
                received(inFlight.remove().await(Deadline.after(0)));
            }
        }
    }

    /** Returns null if there is nothing to send. */
    private synchronized WatchShareRecordsRequestData nextRequest(boolean noneWaits, int maxWaitMs) {
        changed = new CompletableFuture<>();
        if (unsent.isEmpty() && removed.isEmpty() && (!noneWaits || watches.isEmpty())) {
            return null;
        }
        List<Watch> added = unsent.stream().limit(MessageLimits.ADDED_WATCHES).toList();
        added.forEach(unsent::remove);
        WatchShareRecordsRequestData request =
                new WatchShareRecordsRequestData().setMaxWaitMs(watches.isEmpty() ? 0 : maxWaitMs).setRemoved(List.copyOf(removed))
                .setAdded(added.stream().map(LeaderWatches::encode).toList());
        removed.clear();
        return request;
    }

    private static AddedWatch encode(Watch watch) {
        ShareWatches.Target target = watch.target;
        return new AddedWatch().setId(watch.id).setGroupId(target.groupId()).setTopicId(target.topicId())
                .setPartition(target.partition())
                .setSelector(StandardCharsets.UTF_8.encode(Objects.requireNonNullElse(target.selector(), "")));
    }

    private void await(CompletableFuture<?> response, boolean orChange, long maxWaitMs) throws InterruptedException {
        CompletableFuture<?> event;
        synchronized (this) {
            event = orChange ? CompletableFuture.anyOf(response, changed) : response;
        }
        try {
            event.get(maxWaitMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The answer reports a failure, and knows when it is overdue.
        }
    }

    private void received(WatchShareRecordsResponseData response) {
        for (EndedWatch outcome : response.ended()) {
            Watch watch;
            synchronized (this) {
                watch = watches.remove(outcome.id());
            }
            if (watch != null) {
                watch.end(Errors.forCode(outcome.errorCode()));
            }
        }
    }
}
