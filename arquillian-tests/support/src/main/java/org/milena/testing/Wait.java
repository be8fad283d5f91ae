package org.milena.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Waits for a condition by polling it on the calling thread, often at first and then every 100 ms.
 *
 * <p>The timeout only ends a test that would hang, so it is generous. An exception from the condition ends the wait at once, which is how a caller
 * gives up early, for example when a process has exited. The class needs only the JDK, so it can be deployed with a test that runs in a server.
 */
public final class Wait {
    /** The timeout of the methods that take none. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final long MIN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Code that throws an {@link AssertionError} while the expected state has not been reached. */
    @FunctionalInterface
    public interface Assertion {
        void check() throws Exception;
    }

    private Wait() { }

    /** Waits until the condition is true. {@code what} completes the sentence "Timed out waiting for: ". */
    public static void until(String what, Callable<Boolean> condition) {
        until(what, TIMEOUT, condition);
    }

    public static void until(String what, Duration timeout, Callable<Boolean> condition) {
        if (!poll(what, timeout, condition)) {
            throw new AssertionError(timedOut(what, timeout));
        }
    }

    /** Waits until the condition is true. A timeout shows {@code state}, such as the end of a server's log, which is read only then. */
    public static void until(String what, Duration timeout, Callable<Boolean> condition, Callable<?> state) {
        if (!poll(what, timeout, condition)) {
            throw new AssertionError(timedOut(what, timeout) + "\nLast state: " + call(what, state));
        }
    }

    /** Returns the first value of {@code probe} that is accepted. A timeout shows the last value. */
    public static <T> T forValue(String what, Callable<T> probe, Predicate<? super T> accepted) {
        return forValue(what, TIMEOUT, probe, accepted);
    }

    public static <T> T forValue(String what, Duration timeout, Callable<T> probe, Predicate<? super T> accepted) {
        var last = new Object() {
            T value;
        };
        until(what, timeout, () -> {
            last.value = probe.call();
            return accepted.test(last.value);
        }, () -> last.value);
        return last.value;
    }

    /** Waits until the assertion passes. A timeout has its last failure as the cause. */
    public static void untilAsserted(String what, Assertion assertion) {
        untilAsserted(what, TIMEOUT, assertion);
    }

    public static void untilAsserted(String what, Duration timeout, Assertion assertion) {
        var last = new Object() {
            AssertionError failure;
        };
        boolean passed = poll(what, timeout, () -> {
            try {
                assertion.check();
                return true;
            } catch (AssertionError failure) {
                last.failure = failure;
                return false;
            }
        });
        if (!passed) {
            throw new AssertionError(timedOut(what, timeout) + "\nLast failure: " + last.failure.getMessage(), last.failure);
        }
    }

    /** The last poll starts after the timeout, so a pause of this JVM alone cannot fail the wait. */
    private static boolean poll(String what, Duration timeout, Callable<Boolean> condition) {
        long start = System.nanoTime();
        while (true) {
            long elapsedNs = System.nanoTime() - start;
            if (call(what, condition)) {
                return true;
            }
            if (elapsedNs >= timeout.toNanos()) {
                return false;
            }
            call(what, () -> {
                TimeUnit.NANOSECONDS.sleep(Math.max(MIN_PAUSE_NS, Math.min(elapsedNs / 10, MAX_PAUSE_NS)));
                return null;
            });
        }
    }

    private static <T> T call(String what, Callable<T> callable) {
        try {
            return callable.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for: " + what, e);
        } catch (Exception e) {
            throw new IllegalStateException("Failed while waiting for: " + what, e);
        }
    }

    private static String timedOut(String what, Duration timeout) {
        return "Timed out after " + timeout.toSeconds() + " s waiting for: " + what;
    }
}
