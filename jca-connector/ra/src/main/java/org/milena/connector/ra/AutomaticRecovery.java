package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Enables Payara's recovery of transactions after a crash. Payara recovers only if its {@code automatic-recovery} setting is on, and it is off in a
 * new domain. The connector enables it only once per domain, so that an operator can disable it permanently. Thread-safe.
 */
final class AutomaticRecovery {

    /** The {@code automatic-recovery} setting in the application server's configuration. */
    interface Setting {

        boolean isOn() throws ReflectiveOperationException;

        /**
         * Returns true if the connector must not change the setting: it has done so before, an operator has opted out, or the configuration is
         * managed elsewhere.
         */
        boolean isLeftToOperator() throws ReflectiveOperationException;

        /**
         * Enables the setting and records that the connector has done so. From then on, the setting is left to an operator.
         *
         * @return false if the setting was not changed, for example because it was already on
         */
        boolean turnOn() throws ReflectiveOperationException;

        /** Returns the name of the setting for {@code asadmin set}. */
        String name() throws ReflectiveOperationException;
    }

    private static final Logger LOG = System.getLogger(AutomaticRecovery.class.getName());

    /** How long the first transaction waits for the configuration to be written, which normally takes a fraction of a second. */
    private static final int WRITE_TIMEOUT_MS = 5_000;

    private final Setting setting;
    private final Executor threads;
    private final Runnable openLog;
    private volatile boolean attempted;

    /** @param setting null if the application server needs no setting to recover transactions */
    AutomaticRecovery(Setting setting, Executor threads) {
        this(setting, threads, () -> { });
    }

    /** @param openLog opens the log that the recovery will read, while the first branches wait */
    AutomaticRecovery(Setting setting, Executor threads, Runnable openLog) {
        this.setting = setting;
        this.threads = threads;
        this.openLog = openLog;
        this.attempted = setting == null;
    }

    /**
     * Enables automatic recovery unless it is left to an operator. Must be called when an XA branch begins, and not earlier. By then the transaction
     * manager has read the setting, so the change takes effect at the next start. An earlier change would start a recovery immediately, which blocks
     * all transactions until it completes.
     */
    void onBranchStart() {
        if (!attempted) {
            enableAndWait();
        }
    }

    /**
     * Changes the setting on one of the adapter's threads. The server may start threads for the change, and a new thread retains the class loaders of
     * the classes on its creator's stack, which would leak the calling application.
     */
    private synchronized void enableAndWait() {
        if (attempted) {
            return;
        }
        openLog.run();
        CountDownLatch written = new CountDownLatch(1);
        try {
            threads.execute(() -> {
                try {
                    enable();
                } finally {
                    written.countDown();
                }
            });
            if (!written.await(WRITE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "Payara has not written its configuration within " + WRITE_TIMEOUT_MS + " ms. The transaction continues");
            }
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "The adapter is stopping; automatic recovery is enabled at the next start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        attempted = true;
    }

    private void enable() {
        if (isLeftToOperator()) {
            return;
        }
        try {
            if (setting.turnOn()) {
                LOG.log(Level.INFO, "The connector has enabled Payara''s automatic transaction recovery, effective from the next start. "
                        + "Without it, transactions that a crash leaves in doubt block their partitions indefinitely. To disable it permanently, run "
                        + "\"asadmin set {0}=false\"", setting.name());
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            String command = enableCommand();
            if (command == null) {
                LOG.log(Level.DEBUG, "Payara's automatic recovery is enabled, but the connector would enable it again if an operator disabled it", e);
            } else {
                LOG.log(Level.WARNING, "The connector cannot enable Payara's automatic transaction recovery, so transactions that a crash leaves in "
                        + "doubt block their partitions indefinitely. Run \"" + command + "\", which takes effect at the next start", e);
            }
        }
    }

    /** Returns the command that enables automatic recovery for the next start, or null if it is enabled, not needed or cannot be read. */
    String enableCommand() {
        try {
            return setting == null || setting.isOn() ? null : "asadmin set " + setting.name() + "=true";
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Payara's automatic recovery setting cannot be read", e);
            return null;
        }
    }

    /** Returns true if the connector will not enable automatic recovery, or not enable it again. */
    boolean isLeftToOperator() {
        try {
            return setting != null && setting.isLeftToOperator();
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.DEBUG, "The connector cannot determine whether an operator has configured Payara's automatic recovery", e);
            return true;
        }
    }
}
