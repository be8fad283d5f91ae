package org.milena.test;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.milena.test.bridge.RunningBroker;

/** Starts brokers in the {@link RuntimeClassLoader}. */
final class BrokerLauncher {

    private static final String FACTORY = "org.milena.test.runtime.BrokerFactory";
    private static final AtomicBoolean FIRST = new AtomicBoolean(true);

    private static RunningBroker.Factory factory;

    private BrokerLauncher() {
    }

    /** Starts the broker on a thread of its own, from which further threads inherit the daemon status and the context class loader. */
    static RunningBroker start(Path directory, Map<String, String> configs) {
        CompletableFuture<ClassLoader> loader = new CompletableFuture<>();
        CompletableFuture<RunningBroker> started = new CompletableFuture<>();
        Thread thread = new Thread(null, () -> {
            try {
                RunningBroker.Factory brokers = factory();
                loader.complete(brokers.getClass().getClassLoader());
                Thread.currentThread().setContextClassLoader(brokers.getClass().getClassLoader());
                started.complete(brokers.start(directory, configs));
            } catch (RuntimeException | Error e) {
                started.completeExceptionally(e);
                loader.complete(null);
            }
        }, "milena-test-start", 0, false);
        thread.setDaemon(true);
        thread.start();
        if (FIRST.getAndSet(false)) {
            WarmUp.until(started, loader);
        }
        try {
            return started.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IllegalArgumentException invalid) {
                throw new IllegalArgumentException(invalid.getMessage(), invalid);
            }
            throw new IllegalStateException("The test broker did not start: " + e.getCause(), e.getCause());
        }
    }

    private static synchronized RunningBroker.Factory factory() {
        if (factory == null) {
            try {
                factory = (RunningBroker.Factory) new RuntimeClassLoader().loadClass(FACTORY).getConstructor().newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("The test broker cannot be loaded", e);
            }
        }
        return factory;
    }
}
