package org.milena.test;

import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs a {@link TestBroker} whose configs are computed, for {@link RegisterExtension}. In a static field it starts one broker for the class, and in
 * an instance field one for each test. Meanwhile, the broker's {@link TestBroker#applicationProperties} are system properties.
 */
public final class TestBrokerExtension implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {

    private final Map<String, String> configs;
    private BrokerLease lease;
    /** The id of the class or test that started the broker, and therefore stops it. */
    private String owner;

    public TestBrokerExtension() {
        this(Map.of());
    }

    /** @param configs Kafka's broker configs */
    public TestBrokerExtension(Map<String, String> configs) {
        this.configs = Map.copyOf(configs);
    }

    /** @throws IllegalStateException outside the tests and lifecycle methods for which the broker runs */
    public synchronized TestBroker broker() {
        if (lease == null) {
            throw new IllegalStateException("The test broker is not running. Annotate the field with @RegisterExtension, and call broker() in a "
                    + "test or a lifecycle method. For @BeforeAll, the field must be static.");
        }
        return lease.broker();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        start(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        start(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        stop(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        stop(context);
    }

    private synchronized void start(ExtensionContext context) {
        if (lease == null) {
            lease = BrokerLease.begin(TestBroker.start(configs));
            owner = context.getUniqueId();
        }
    }

    private synchronized void stop(ExtensionContext context) {
        if (lease != null && context.getUniqueId().equals(owner)) {
            BrokerLease ended = lease;
            lease = null;
            ended.end();
        }
    }
}
