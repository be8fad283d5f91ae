package org.milena.broker.group.listener;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.time.BrokerClock;
import org.milena.common.LogThrottle;

/**
 * The latest report of each listener in the groups that this broker coordinates. The group need not exist, and the listener need not be a member. A
 * new coordinator starts empty and is filled by the next reports.
 *
 * <p>At a limit, new listeners are refused and known ones are still updated, so no client can evict another's report. Thread-safe; no method waits
 * for anything but this object's lock.
 */
public final class ListenerRegistry {

    /** A listener reports every 10 seconds, so it can miss two reports. */
    public static final long EXPIRY_MS = 35_000;
    public static final int MAX_PER_GROUP = 1_000;
    public static final int MAX_TOTAL = 10_000;
    public static final int MAX_GROUP_ID_LENGTH = 1_000;

    private static final Logger LOG = System.getLogger(ListenerRegistry.class.getName());
    private static final Comparator<GroupListener> IDENTITY =
            Comparator.comparing(GroupListener::application).thenComparing(GroupListener::name).thenComparing(GroupListener::server);

    private final Predicate<String> isCoordinator;
    private final BrokerClock clock;
    /** By group id: each report with its expiry time on the monotonic clock. No inner map is empty. */
    private final Map<String, Map<GroupListener, Long>> groups = new HashMap<>();
    private int total;
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(10));

    /** @param isCoordinator whether this broker coordinates a group; must not block */
    public ListenerRegistry(Predicate<String> isCoordinator, BrokerClock clock) {
        this.isCoordinator = isCoordinator;
        this.clock = clock;
    }

    /**
     * Stores a report in place of the listener's previous one.
     *
     * @throws ApiException INVALID_GROUP_ID, NOT_COORDINATOR, or POLICY_VIOLATION at a limit
     */
    public synchronized void report(String groupId, GroupListener listener) {
        if (groupId.isEmpty() || groupId.length() > MAX_GROUP_ID_LENGTH) {
            throw Errors.INVALID_GROUP_ID.exception("The group id of a listener must have 1 to " + MAX_GROUP_ID_LENGTH + " characters");
        }
        withdraw(groupId, listener);
        if (groups.getOrDefault(groupId, Map.of()).size() >= MAX_PER_GROUP) {
            throw limitReached(groupId, "the group already has " + MAX_PER_GROUP + " listeners");
        }
        if (total >= MAX_TOTAL) {
            throw limitReached(groupId, "its coordinator already has " + MAX_TOTAL + " listeners");
        }
        groups.computeIfAbsent(groupId, id -> new TreeMap<>(IDENTITY)).put(listener, clock.monotonicMillis() + EXPIRY_MS);
        total++;
    }

    /** @throws ApiException NOT_COORDINATOR */
    public synchronized void withdraw(String groupId, GroupListener listener) {
        requireCoordinator(groupId);
        Map<GroupListener, Long> listeners = groups.get(groupId);
        if (listeners != null && listeners.remove(listener) != null) {
            total--;
            if (listeners.isEmpty()) {
                groups.remove(groupId);
            }
        }
    }

    /**
     * Returns the listeners of a group, sorted by application, name and server.
     *
     * @throws ApiException NOT_COORDINATOR
     */
    public synchronized List<GroupListener> listeners(String groupId) {
        requireCoordinator(groupId);
        return List.copyOf(groups.getOrDefault(groupId, Map.of()).keySet());
    }

    /** Returns all listeners by group id. */
    public synchronized Map<String, List<GroupListener>> all() {
        Map<String, List<GroupListener>> copy = new HashMap<>();
        groups.forEach((groupId, listeners) -> copy.put(groupId, List.copyOf(listeners.keySet())));
        return copy;
    }

    /** Returns another number when a listener is added or removed, or its state or last error changes. Open pages of the console then reload. */
    public synchronized long changes() {
        return groups.values().stream().flatMap(listeners -> listeners.keySet().stream()).mapToLong(listener ->
                Objects.hash(listener.application(), listener.server(), listener.name(), listener.state(), listener.lastErrorTime())).sum();
    }

    /** Removes the expired reports, and those of groups that have moved to another coordinator. To be called about once a second. */
    public synchronized void removeExpired() {
        long now = clock.monotonicMillis();
        groups.values().forEach(listeners -> listeners.values().removeIf(expiryMs -> expiryMs <= now));
        groups.entrySet().removeIf(group -> group.getValue().isEmpty() || !isCoordinator.test(group.getKey()));
        total = groups.values().stream().mapToInt(Map::size).sum();
    }

    private void requireCoordinator(String groupId) {
        if (!isCoordinator.test(groupId)) {
            throw Errors.NOT_COORDINATOR.exception();
        }
    }

    private ApiException limitReached(String groupId, String reason) {
        String message = "A listener of group " + groupId + " is missing from the console and the metrics, because " + reason;
        if (warnings.tryAcquire(clock.monotonicMillis())) {
            LOG.log(Level.WARNING, message + ". It still consumes. Look in milena_group_listener_state for an application that reports too many");
        }
        return Errors.POLICY_VIOLATION.exception(message);
    }
}
