package org.milena.broker.quota;

import static org.milena.broker.api.security.QuotaType.CONNECTION_CREATION_RATE;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.QuotaKeys;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.Throttling;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.network.Throttler;
import org.milena.broker.quota.QuotaTable.Match;
import org.milena.broker.time.BrokerClock;

/**
 * Enforces the quotas and connection rates of one broker. It follows the metadata image, and looks a limit up at each charge, so a change applies to
 * open connections at once. Other brokers and callers inside the server are exempt.
 *
 * <p>Thread-safe, and starts no thread. While no quota applies to requests, a request costs one volatile read.
 */
public final class QuotaManager implements Throttler, MetadataCache.Listener {

    /** The most budgets that the metrics and the console show of one broker. */
    private static final int REPORTED_BUDGETS = 100;
    /** A connection that would have to wait longer is closed, as if the backlog were full: its client would give up before the login is done. */
    private static final int MAX_ACCEPT_DELAY_MS = 5_000;
    /** Added to the monotonic clock, whose origin is arbitrary. Kafka's token bucket counts its first refill from 0. */
    private static final long CLOCK_START_MS = 1L << 50;

    private final Supplier<BrokerConfig> config;
    private final Function<ApiMessage, Throttling> throttling;
    private final Predicate<String> brokersListener;
    private final BrokerClock clock;
    private final LongSupplier millis;
    private final Window window;
    private final Budgets budgets;
    private final Budget brokerConnections;
    private final Map<String, Budget> listenerConnections = new ConcurrentHashMap<>();
    private volatile QuotaTable table = new QuotaTable(List.of());
    private volatile MetadataImage image;
    private volatile ConnectionConfig connections;

    /**
     * @param config          includes the dynamic configs
     * @param throttling      what the API of a request declares
     * @param brokersListener whether other brokers connect to the listener of this name
     */
    public QuotaManager(Supplier<BrokerConfig> config, Function<ApiMessage, Throttling> throttling, Predicate<String> brokersListener,
                        BrokerClock clock) {
        this.config = config;
        this.throttling = throttling;
        this.brokersListener = brokersListener;
        this.clock = clock;
        long start = clock.monotonicMillis();
        millis = () -> clock.monotonicMillis() - start + CLOCK_START_MS;
        window = Window.of(config.get(), QuotaKeys.WINDOW);
        budgets = new Budgets(window, Window.of(config.get(), QuotaKeys.CONTROLLER_WINDOW), millis);
        brokerConnections = new Budget(window, true, millis);
        connections = ConnectionConfig.of(config.get());
    }

    @Override
    public synchronized void changed(MetadataImage before, MetadataImage after) {
        if (image == null || !image.get(MetadataKinds.CLIENT_QUOTAS).equals(after.get(MetadataKinds.CLIENT_QUOTAS))) {
            table = new QuotaTable(after.get(MetadataKinds.CLIENT_QUOTAS).values());
        }
        image = after;
        if (connections.source() != config.get()) {
            connections = ConnectionConfig.of(config.get());
        }
    }

    /** Frees the budgets that are no longer used. Call it periodically. */
    public void removeExpired() {
        budgets.removeExpired();
    }

    // ---- requests

    @Override
    public boolean hasRequestQuotas() {
        return table.hasRequestQuotas();
    }

    @Override
    public void serve(RequestContext context, ApiMessage request, AbstractRequest body, int requestBytes, IntConsumer mute,
                      RequestProcessor processor) {
        Throttling declared = throttling.apply(request);
        if (declared == Throttling.EXEMPT || context.member() >= 0 || context.authorization().principal().origin() != Principal.Origin.CLIENT) {
            processor.process(context, request);
            return;
        }
        MeteredRequest metered = new MeteredRequest(context, body, this, mute);
        if (declared == Throttling.PRODUCE) {
            metered.chargeProduce(requestBytes);
        }
        metered.timed(() -> processor.process(metered, request));
    }

    /** Null if the client has no such quota. */
    Budget budget(QuotaType type, String user, String clientId) {
        Match match = table.find(type, user, clientId);
        return match == null ? null : budgets.of(type, match, user);
    }

    Budgets budgets() {
        return budgets;
    }

    Window window() {
        return window;
    }

    BrokerClock clock() {
        return clock;
    }

    MetadataImage image() {
        return image;
    }

    int defaultPartitions() {
        return config.get().intValue("num.partitions");
    }

    // ---- connections

    @Override
    public Admission admit(String listener, InetAddress address) {
        Match match = table.find(address);
        if (match != null) {
            Budget budget = budgets.of(CONNECTION_CREATION_RATE, match, null);
            int delay = Math.min(budget.chargeIfWithin(1), window.sampleMs());
            if (budgets.throttle(CONNECTION_CREATION_RATE, budget, delay) > 0) {
                return new Admission(delay, CONNECTION_CREATION_RATE.key());
            }
        }
        List<Budget> rates = connectionRates(listener);
        int delay = rates.stream().mapToInt(rate -> rate.charge(1)).max().orElse(0);
        if (delay > MAX_ACCEPT_DELAY_MS) {
            rates.forEach(rate -> rate.charge(-1));
            return new Admission(0, QuotaKeys.CONNECTION_RATE);
        }
        return delay == 0 ? Admission.IMMEDIATE : new Admission(delay, null);
    }

    /** Token buckets, whose debt is the queue of the connections that are held. */
    private List<Budget> connectionRates(String listener) {
        ConnectionConfig limits = connections;
        List<Budget> rates = new ArrayList<>(0);
        if (limits.rate() < Integer.MAX_VALUE) {
            rates.add(brokerConnections.limitedTo(limits.rate()));
        }
        Integer own = limits.rateByListener().get(listener);
        if (own != null) {
            rates.add(listenerConnections.computeIfAbsent(listener, name -> new Budget(window, true, millis)).limitedTo(own));
        }
        return rates;
    }

    @Override
    public int maxConnections(String listener) {
        return connections.maxByListener().getOrDefault(listener, Integer.MAX_VALUE);
    }

    @Override
    public int maxConnections(InetAddress address, int otherwise) {
        return connections.maxByAddress().getOrDefault(address, otherwise);
    }

    @Override
    public boolean servesBrokers(String listener) {
        return brokersListener.test(listener);
    }

    // ---- reports

    /** The most throttled budgets, then those that are nearest to their limit; the latter have a throttle time of 0. */
    public List<ThrottledClient> busiest() {
        return budgets.busiest(config.get().nodeId(), REPORTED_BUDGETS);
    }

    /** The clients that were throttled within the last window. */
    public List<ThrottledClient> throttled() {
        return busiest().stream().filter(client -> client.throttleTimeMs() > 0).toList();
    }

    /** How often a quota of this type has throttled a request or a connection since the start. */
    public long throttleCount(QuotaType type) {
        return budgets.throttleCount(type);
    }
}
