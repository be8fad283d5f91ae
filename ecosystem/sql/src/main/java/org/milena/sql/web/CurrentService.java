package org.milena.sql.web;

import java.util.function.Supplier;
import org.milena.service.BrokerListener;
import org.milena.sql.SqlService;

/** The deployment's {@link SqlService}, which is closed before the broker stops and created again when it returns. Thread-safe. */
final class CurrentService implements BrokerListener, AutoCloseable {

    /** Null before the start and after the undeployment. */
    private volatile Supplier<SqlService> factory;
    private volatile SqlService service;

    synchronized void start(Supplier<SqlService> services) {
        service = services.get();
        factory = services;
    }

    /** Null while none is running. */
    SqlService get() {
        return service;
    }

    boolean isStarted() {
        return factory != null;
    }

    @Override
    public synchronized void brokerStopping() {
        try (SqlService stopping = service) {
            service = null;
        }
    }

    @Override
    public synchronized void brokerRestarted() {
        if (service == null && factory != null) {
            service = factory.get();
        }
    }

    @Override
    public synchronized void close() {
        try {
            brokerStopping();
        } finally {
            factory = null;
        }
    }
}
