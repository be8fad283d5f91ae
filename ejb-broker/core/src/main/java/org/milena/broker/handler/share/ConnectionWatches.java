package org.milena.broker.handler.share;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ShareSessionLimitReachedException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.share.SharePartition;
import org.milena.broker.share.ShareWatch;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.protocol.message.WatchShareRecordsResponseData;
import org.milena.protocol.message.WatchShareRecordsResponseData.EndedWatch;
import org.milena.protocol.selector.Selector;

/** The watches of one connection, and its waiting request. Requests come one at a time, and {@link #ended} from any thread. */
final class ConnectionWatches {

    private static final Logger LOG = System.getLogger(ConnectionWatches.class.getName());

    private static final int MAX_PER_CONNECTION = 20_000;
    private static final int MAX_PER_BROKER = 100_000;
    /** A watch counts once more for so many characters of its selector. */
    private static final int SELECTOR_CHARACTERS = 128;

    private record Counted(ShareWatch watch, int weight) {
    }

    private final AtomicInteger brokerWeight;
    private final BrokerClock clock;
    private final Map<Long, Counted> watches = new HashMap<>();
    private final List<EndedWatch> outcomes = new ArrayList<>();
    private int weight;
    private boolean hasWarned;
    private RequestContext waiting;
    private long waitingSinceNanos;
    private Timer.Task timeout;

    /** @param brokerWeight of the watches of all connections */
    ConnectionWatches(AtomicInteger brokerWeight, BrokerClock clock) {
        this.brokerWeight = brokerWeight;
        this.clock = clock;
    }

    /** @param selector null for none */
    void add(RequestContext context, long id, Supplier<SharePartition> share, Selector selector) {
        remove(id);
        int added = 1 + (selector == null ? 0 : selector.text().length() / SELECTOR_CHARACTERS);
        checkRoom(context, added);
        ShareWatch watch = new ShareWatch(share.get(), selector, outcome -> ended(id, outcome));
        synchronized (this) {
            watches.put(id, new Counted(watch, added));
            count(added);
        }
        watch.check();
    }

    private synchronized void checkRoom(RequestContext context, int added) {
        if (weight + added > MAX_PER_CONNECTION || brokerWeight.get() + added > MAX_PER_BROKER) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.log(Level.WARNING, "The broker watches " + brokerWeight + " partitions for idle JMS consumers, " + weight + " of them for "
                        + context.clientAddress() + ". Each further consumer of that client takes a share session.");
            }
            throw new ShareSessionLimitReachedException("Too many watches");
        }
    }

    private void count(int change) {
        weight += change;
        brokerWeight.addAndGet(change);
    }

    /** Returns null if there is no such watch. */
    private synchronized ShareWatch forget(long id) {
        Counted removed = watches.remove(id);
        if (removed == null) {
            return null;
        }
        count(-removed.weight);
        return removed.watch;
    }

    void remove(long id) {
        ShareWatch watch = forget(id);
        if (watch != null) {
            watch.cancel();
        }
    }

    void ended(long id, Errors outcome) {
        synchronized (this) {
            forget(id);
            outcomes.add(outcome(id, outcome));
        }
        respond();
    }

    static EndedWatch outcome(long id, Errors error) {
        return new EndedWatch().setId(id).setErrorCode(error.code());
    }

    /** No other request may be waiting. */
    void await(RequestContext context, int maxWaitMs) {
        synchronized (this) {
            waiting = context;
            waitingSinceNanos = clock.nanoTime();
            if (outcomes.isEmpty() && maxWaitMs > 0) {
                timeout = context.schedule(maxWaitMs, this::respond);
                return;
            }
        }
        respond();
    }

    /** Ends the wait of a request, if there is one. */
    void respond() {
        RequestContext context;
        WatchShareRecordsResponseData response;
        synchronized (this) {
            if (waiting == null) {
                return;
            }
            context = waiting;
            waiting = null;
            context.waited(clock.nanoTime() - waitingSinceNanos);
            if (timeout != null) {
                timeout.cancel();
            }
            response = new WatchShareRecordsResponseData().setEnded(new ArrayList<>(outcomes));
            outcomes.clear();
        }
        context.reply(response);
    }

    void close() {
        List<Long> ids;
        synchronized (this) {
            ids = List.copyOf(watches.keySet());
        }
        ids.forEach(this::remove);
        respond();
    }
}
