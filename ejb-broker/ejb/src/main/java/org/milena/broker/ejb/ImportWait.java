package org.milena.broker.ejb;

import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.log.StartProgress;

/**
 * Lets a restored broker wait until another node has imported the recovery point's metadata. It gives up before the application server abandons the
 * deployment, whose message would not name the cause.
 *
 * @param isStopping whether the application server is shutting down, which it does not signal to a bean that is starting
 */
record ImportWait(long timeoutMs, BooleanSupplier isStopping) {

    private static final long POLL_MS = 200;
    /** WildFly's default. Payara's asadmin waits twice as long. */
    private static final long DEPLOYMENT_TIMEOUT_SECONDS = 300;

    /** Leaves a fifth of the deployment's time to the server and to the rest of the start. The launcher counts from the last progress. */
    static ImportWait ofThisServer() {
        Long withoutProgressSeconds = Long.getLong("org.milena.start.timeout");
        if (withoutProgressSeconds != null) {
            return new ImportWait(TimeUnit.SECONDS.toMillis(withoutProgressSeconds) * 4 / 5, ImportWait::isJvmShuttingDown);
        }
        long limitMs = TimeUnit.SECONDS.toMillis(Long.getLong("jboss.as.management.blocking.timeout", DEPLOYMENT_TIMEOUT_SECONDS));
        long nowMs = System.currentTimeMillis();
        long beginMs = BrokerStatus.current().phases().stream().mapToLong(BrokerStatus.Phase::beginMs).min().orElse(nowMs);
        return new ImportWait(limitMs * 4 / 5 - (nowMs - beginMs), ImportWait::isJvmShuttingDown);
    }

    /** The JVM refuses changes to its hooks once it runs them. This thread is no hook, so nothing is removed. */
    private static boolean isJvmShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /**
     * @param attempt returns the node to wait for, or nothing once the broker may go on
     * @throws BackupException if the time is over or the server stops
     */
    void await(Supplier<OptionalInt> attempt) {
        long beginNanos = System.nanoTime();
        OptionalInt importer = attempt.get();
        importer.ifPresent(node -> StartProgress.report("This broker waits for node " + node + " to import the recovery point. Start that node"));
        while (importer.isPresent()) {
            long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
            if (waitedMs >= timeoutMs) {
                throw new BackupException("Node " + importer.getAsInt() + " has not imported the recovery point within " + waitedMs / 1000
                        + " s. Start that node with the same metadata database, or see its log. Then start this one again");
            }
            if (isStopping.getAsBoolean() || !pause()) {
                throw new BackupException("The server was stopped while it waited for node " + importer.getAsInt() + " to import the recovery point");
            }
            importer = attempt.get();
        }
    }

    /** Returns false if the thread is interrupted. */
    private static boolean pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
