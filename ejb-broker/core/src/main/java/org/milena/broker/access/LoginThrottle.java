package org.milena.broker.access;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.broker.time.BrokerClock;
import org.milena.common.retry.Backoff;

/**
 * Delays login attempts after failures. An attempt must wait for the longer of two backoffs. One grows with the failures for the user name, from all
 * addresses. The other grows with the failures from the address, for all names.
 *
 * <p>The backoff for a name applies only to addresses from which a login with that name has failed, and runs from that address's last such failure.
 * An attacker therefore cannot lock out a user who logs in from another address. Thread-safe.
 */
final class LoginThrottle {

    static final long MAX_BACKOFF_MS = 60_000;
    /** The number of failures for one user name at which the backoff begins. */
    static final int NAME_THRESHOLD = 5;
    /** The number of failures from one address at which the backoff begins. It is higher because many users may share an address. */
    static final int ADDRESS_THRESHOLD = 50;
    private static final Backoff BACKOFF = new Backoff(1_000, MAX_BACKOFF_MS);
    private static final long FAILURE_EXPIRY_MS = 3_600_000;
    /** Above this size, the least recently used entries are evicted. */
    private static final int MAX_ENTRIES = 10_000;
    private static final int IPV6_NETWORK_BYTES = 8;

    private final BrokerClock clock;
    private final Map<Key, Failures> failures = newLruMap();
    /** The pairs of user name and network that have logged in successfully. */
    private final Set<Key> knownLogins = Collections.newSetFromMap(newLruMap());

    LoginThrottle(BrokerClock clock) {
        this.clock = clock;
    }

    private static <V> Map<Key, V> newLruMap() {
        return new LinkedHashMap<>(16, 0.75f, true) {

            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Key, V> eldest) {
                return size() > MAX_ENTRIES;
            }
        };
    }

    /** A null {@code name} stands for all user names, and a null {@code network} for all addresses. See {@link LoginThrottle#network(String)}. */
    private record Key(String name, String network) {
    }

    private record Failures(int count, long lastMs) {
    }

    /** Returns how long further attempts must be rejected without checking the password; 0 if an attempt is allowed now. */
    synchronized long waitMs(String name, String address) {
        String network = network(address);
        return waitMs(name, network, recentFailures(new Key(null, network)));
    }

    /**
     * Like {@link #waitMs(String, String)}, for the Kafka port, where many clients share an address. Failures for other names do not delay a user
     * that has logged in from this address before.
     */
    synchronized long kafkaWaitMs(String name, String address) {
        String network = network(address);
        return waitMs(name, network, knownLogins.contains(new Key(name, network)) ? noFailures() : recentFailures(new Key(null, network)));
    }

    /**
     * Counts a failed login on the Kafka port. Kafka clients retry a wrong password indefinitely, so each user name counts against the address only
     * once.
     */
    synchronized void recordKafkaFailure(String name, String address) {
        String network = network(address);
        if (recentFailures(new Key(name, network)).count == 0) {
            addFailure(new Key(null, network));
        }
        addFailure(new Key(name, network));
        addFailure(new Key(name, null));
    }

    private long waitMs(String name, String network, Failures networkFailures) {
        Failures pairFailures = recentFailures(new Key(name, network));
        int nameFailures = pairFailures.count == 0 ? 0 : Math.max(pairFailures.count, recentFailures(new Key(name, null)).count);
        return Math.max(0, Math.max(pairFailures.lastMs + backoffMs(nameFailures - NAME_THRESHOLD),
                networkFailures.lastMs + backoffMs(networkFailures.count - ADDRESS_THRESHOLD)) - clock.monotonicMillis());
    }

    void recordFailure(String name, String address) {
        recordFailure(List.of(name), address);
    }

    /** Counts one attempt that was checked against several user names: once for each name, and once for the address. */
    synchronized void recordFailure(List<String> names, String address) {
        String network = network(address);
        for (String name : names) {
            addFailure(new Key(name, network));
            addFailure(new Key(name, null));
        }
        addFailure(new Key(null, network));
    }

    private void addFailure(Key key) {
        failures.put(key, new Failures(recentFailures(key).count + 1, clock.monotonicMillis()));
    }

    /**
     * Clears the failures for this name from this address. The address's total is kept; otherwise an attacker with a valid account could reset it by
     * logging in between guesses.
     */
    synchronized void recordSuccess(String name, String address) {
        Key key = new Key(name, network(address));
        failures.remove(key);
        knownLogins.add(key);
    }

    private Failures recentFailures(Key key) {
        Failures recorded = failures.get(key);
        return recorded == null || clock.monotonicMillis() - recorded.lastMs > FAILURE_EXPIRY_MS ? noFailures() : recorded;
    }

    /** The failure time is so far in the past that no backoff can apply. */
    private Failures noFailures() {
        return new Failures(0, clock.monotonicMillis() - MAX_BACKOFF_MS);
    }

    /** The backoff doubles with each further failure. */
    private static long backoffMs(int excessFailures) {
        return excessFailures < 0 ? 0 : BACKOFF.delayMs(excessFailures);
    }

    /**
     * Returns the "network" under which the failures of an address are counted: the whole IPv4 address, or the /64 prefix of an IPv6 address,
     * because a single client can usually use every address of its /64. Missing and invalid addresses share the empty string.
     */
    static String network(String address) {
        byte[] bytes = address == null ? null : AddressRange.parseHost(address);
        return bytes == null ? "" : Arrays.toString(bytes.length == 4 ? bytes : Arrays.copyOf(bytes, IPV6_NETWORK_BYTES));
    }
}
