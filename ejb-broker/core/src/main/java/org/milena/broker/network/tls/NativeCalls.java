package org.milena.broker.network.tls;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Keeps BoringSSL off the application server's threads. The library registers a destructor for every thread that calls it, and the JVM unloads the
 * library with the deployment. A thread that ends after that jumps into unmapped memory and crashes the JVM.
 *
 * <p>The broker's own threads end before the deployment does, and may call BoringSSL directly. Code that runs while the broker starts or stops must
 * use this class. It does not use the server's thread factory, which refuses to work during a shutdown.
 */
public final class NativeCalls {

    private NativeCalls() {
    }

    /** Runs the action on a new thread, and returns its result or throws its exception. An interrupt does not end the wait. */
    public static <T> T get(Supplier<T> action) {
        try {
            return CompletableFuture.supplyAsync(action, NativeCalls::runOnNewThread).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** See {@link #get}. */
    public static void run(Runnable action) {
        get(() -> {
            action.run();
            return null;
        });
    }

    private static void runOnNewThread(Runnable task) {
        Thread thread = new Thread(task, "milena-tls-native");
        thread.start();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
