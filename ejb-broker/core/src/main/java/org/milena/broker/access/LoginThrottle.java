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
 * How long who has failed must wait. The pause grows with the failures at a name, wherever they came from, and with those of an address, whatever the
 * names; but it is counted from one's own last failure, and only who has failed has one. So nobody can lock out somebody else at another address.
 * Thread-safe.
 */
final class LoginThrottle {

    static final long LONGEST_MS = 60_000;
    /** So many wrong passwords are nobody's business. */
    static final int FREE = 5;
    /** Many people may share an address. */
    static final int FREE_BY_ADDRESS = 50;
    private static final Backoff BACKOFF = new Backoff(1_000, LONGEST_MS);
    private static final long FORGOTTEN_MS = 3_600_000;
    /** Beyond it those are forgotten who have not tried for the longest time. */
    private static final int MOST = 10_000;
    private static final int IPV6_NETWORK_BYTES = 8;

    private final BrokerClock clock;
    private final Map<Who, Failures> failures = bounded();
    /** The names that have logged in, each with its network. */
    private final Set<Who> returning = Collections.newSetFromMap(bounded());

    LoginThrottle(BrokerClock clock) {
        this.clock = clock;
    }

    private static <V> Map<Who, V> bounded() {
        return new LinkedHashMap<>(16, 0.75f, true) {

            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Who, V> eldest) {
                return size() > MOST;
            }
        };
    }

    /** @param name null for any; likewise {@code network} */
    private record Who(String name, String network) {
    }

    private record Failures(int count, long lastMs) {
    }

    /** How long no attempt is looked at; 0 when one may be. */
    synchronized long waitMs(String name, String address) {
        String network = network(address);
        return waitMs(name, network, recent(new Who(null, network)));
    }

    /** For the Kafka port, where many clients share an address: failures at other names do not delay a name that has logged in from there. */
    synchronized long kafkaWaitMs(String name, String address) {
        String network = network(address);
        return waitMs(name, network, returning.contains(new Who(name, network)) ? none() : recent(new Who(null, network)));
    }

    /** Kafka clients repeat a wrong password without end, so each name counts against the address only once. */
    synchronized void kafkaFailed(String name, String address) {
        String network = network(address);
        if (recent(new Who(name, network)).count == 0) {
            count(new Who(null, network));
        }
        count(new Who(name, network));
        count(new Who(name, null));
    }

    private long waitMs(String name, String network, Failures fromHere) {
        Failures here = recent(new Who(name, network));
        int atName = here.count == 0 ? 0 : Math.max(here.count, recent(new Who(name, null)).count);
        return Math.max(0, Math.max(here.lastMs + pause(atName - FREE), fromHere.lastMs + pause(fromHere.count - FREE_BY_ADDRESS))
                - clock.monotonicMillis());
    }

    void failed(String name, String address) {
        failed(List.of(name), address);
    }

    /** Counts one attempt that was checked against several user names: once for each name, and once for the address. */
    synchronized void failed(List<String> names, String address) {
        String network = network(address);
        for (String name : names) {
            count(new Who(name, network));
            count(new Who(name, null));
        }
        count(new Who(null, network));
    }

    private void count(Who who) {
        failures.put(who, new Failures(recent(who).count + 1, clock.monotonicMillis()));
    }

    /** The failures of an address at other names stay: who has an account could else guess on between two logins. */
    synchronized void succeeded(String name, String address) {
        Who who = new Who(name, network(address));
        failures.remove(who);
        returning.add(who);
    }

    private Failures recent(Who who) {
        Failures known = failures.get(who);
        return known == null || clock.monotonicMillis() - known.lastMs > FORGOTTEN_MS ? none() : known;
    }

    private Failures none() {
        return new Failures(0, clock.monotonicMillis() - LONGEST_MS);
    }

    /** Doubles with each failure. */
    private static long pause(int beyond) {
        return beyond < 0 ? 0 : BACKOFF.delayMs(beyond);
    }

    /** Of IPv6 one customer has all addresses that begin with the same half. */
    static String network(String address) {
        byte[] bytes = address == null ? null : AddressRange.host(address);
        return bytes == null ? "" : Arrays.toString(bytes.length == 4 ? bytes : Arrays.copyOf(bytes, IPV6_NETWORK_BYTES));
    }
}
