package org.milena.test;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * The use of a broker by a test class or method. The system properties name the broker of the latest lease that has not ended, and get their
 * original values back after the last one. It is not {@link AutoCloseable}, because only some versions of JUnit would close it.
 */
final class BrokerLease {

    /** Guards itself and {@link #ORIGINAL}. */
    private static final Deque<BrokerLease> ACTIVE = new ArrayDeque<>();
    private static final Map<String, String> ORIGINAL = new HashMap<>();

    private final TestBroker broker;
    private final Map<String, String> properties;

    private BrokerLease(TestBroker broker) {
        this.broker = broker;
        this.properties = broker.applicationProperties();
    }

    static BrokerLease begin(TestBroker broker) {
        BrokerLease lease = new BrokerLease(broker);
        synchronized (ACTIVE) {
            if (ACTIVE.isEmpty()) {
                lease.properties.keySet().forEach(name -> ORIGINAL.put(name, System.getProperty(name)));
            }
            ACTIVE.addLast(lease);
            publish(lease.properties);
        }
        return lease;
    }

    TestBroker broker() {
        return broker;
    }

    /** Closes the broker, unless it is the shared one. */
    void end() {
        synchronized (ACTIVE) {
            ACTIVE.remove(this);
            publish(ACTIVE.isEmpty() ? ORIGINAL : ACTIVE.getLast().properties);
        }
        broker.close();
    }

    private static void publish(Map<String, String> values) {
        values.forEach((name, value) -> {
            if (value == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, value);
            }
        });
    }
}
