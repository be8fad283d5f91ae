package org.milena.broker.quota;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.metadata.StoredQuotas;
import org.milena.broker.quota.QuotaTable.Match;

/**
 * The budgets of one broker. Thread-safe.
 *
 * <p>A default quota gives each client id or address a budget of its own, and clients can invent those. So once there are {@link #MAX_BUDGETS},
 * further client ids share one budget for each user, and further addresses share one. Budgets of users and of named entities are always created.
 */
final class Budgets {

    static final int MAX_BUDGETS = 20_000;
    /** The name that is shown for a budget that further client ids or addresses share. */
    static final String OTHERS = "(others)";
    private static final int MAX_NAME_LENGTH = 256;
    private static final int ABBREVIATED_LENGTH = 192;

    private record Key(QuotaType type, String owner, String clientId, boolean overflow) {
    }

    private final Map<Key, Budget> budgets = new ConcurrentHashMap<>();
    private final Map<QuotaType, LongAdder> throttles = new EnumMap<>(QuotaType.class);
    private final Window window;
    private final Window mutationWindow;
    private final LongSupplier clock;

    Budgets(Window window, Window mutationWindow, LongSupplier clock) {
        this.window = window;
        this.mutationWindow = mutationWindow;
        this.clock = clock;
        for (QuotaType type : QuotaType.values()) {
            throttles.put(type, new LongAdder());
        }
    }

    /**
     * The result is for immediate use: a budget that is kept may expire.
     *
     * @param user of the request; null for a connection rate
     */
    Budget of(QuotaType type, Match match, String user) {
        Key key = new Key(type, abbreviated(match.owner()), abbreviated(match.clientId()), false);
        if (match.unlisted() && budgets.size() >= MAX_BUDGETS && !budgets.containsKey(key)) {
            key = user == null ? new Key(type, OTHERS, null, true) : new Key(type, abbreviated(user), OTHERS, true);
        }
        boolean mutations = type == QuotaType.CONTROLLER_MUTATION_RATE;
        return budgets.compute(key, (same, known) ->
                (known != null ? known : new Budget(mutations ? mutationWindow : window, mutations, clock)).limitedTo(match.limit()));
    }

    /** An abbreviated name is longer than any name that is kept whole, and ends with a digest, so different names stay different. */
    private static String abbreviated(String name) {
        return name == null || name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, ABBREVIATED_LENGTH) + "…" + StoredQuotas.digest(name);
    }

    /** Records a throttle time for the metrics and the console, and returns it. */
    int throttle(QuotaType type, Budget budget, int millis) {
        if (millis > 0) {
            budget.onThrottled(millis);
            throttles.get(type).increment();
        }
        return millis;
    }

    long throttleCount(QuotaType type) {
        return throttles.get(type).sum();
    }

    void removeExpired() {
        budgets.keySet().forEach(key -> budgets.computeIfPresent(key, (same, budget) -> budget.isExpired() ? null : budget));
    }

    int size() {
        return budgets.size();
    }

    /** The longest throttle times first, then the largest shares of a limit. */
    List<ThrottledClient> busiest(int broker, int count) {
        return budgets.entrySet().stream().map(entry -> usage(broker, entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(ThrottledClient::throttleTimeMs).thenComparingDouble(usage -> usage.rate() / usage.limit())
                        .reversed())
                .limit(count).toList();
    }

    private static ThrottledClient usage(int broker, Key key, Budget budget) {
        boolean ip = key.type == QuotaType.CONNECTION_CREATION_RATE;
        return new ThrottledClient(broker, ip ? null : key.owner, key.clientId, ip ? key.owner : null, key.type, budget.limit(), budget.rate(),
                budget.recentThrottleTimeMs());
    }
}
