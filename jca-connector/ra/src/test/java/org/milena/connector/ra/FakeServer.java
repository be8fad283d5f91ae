package org.milena.connector.ra;

import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.XATerminator;
import jakarta.resource.spi.work.WorkContext;
import jakarta.resource.spi.work.WorkManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Proxy;
import java.util.Timer;

/** What a server gives an adapter: its transaction. No threads: those would outlive the adapter (decision 13). */
final class FakeServer implements BootstrapContext {

    volatile boolean doomed;
    volatile boolean inTransaction = true;

    /** Threads of adapters. */
    static long threads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().startsWith("milena-connector-")).count();
    }

    @Override
    public WorkManager getWorkManager() {
        throw new UnsupportedOperationException();
    }

    @Override
    public XATerminator getXATerminator() {
        return null;
    }

    @Override
    public Timer createTimer() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isContextSupported(Class<? extends WorkContext> type) {
        return false;
    }

    /** One transaction, for whoever asks: it knows whether it was doomed. */
    @Override
    public TransactionSynchronizationRegistry getTransactionSynchronizationRegistry() {
        return (TransactionSynchronizationRegistry) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {TransactionSynchronizationRegistry.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getTransactionStatus" -> inTransaction ? Status.STATUS_ACTIVE : Status.STATUS_NO_TRANSACTION;
                    case "getTransactionKey" -> inTransaction ? this : null;
                    case "getResource", "putResource" -> null;
                    case "setRollbackOnly" -> {
                        doomed = true;
                        yield null;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
