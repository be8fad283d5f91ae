package org.milena.connector.ra;

import jakarta.resource.spi.BootstrapContext;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;

/**
 * Does beforehand what Payara 6.2025.9 leaves to the first XA transactions of a run, which do it without a lock. It uses reflection, because Payara's
 * classes are not available at compile time. On another application server it does nothing.
 */
final class PayaraFirstTransaction {

    private static final String PACKAGE = "com.sun.jts.CosTransactions.";

    /** The class loader of Payara's transaction manager, or null. */
    private final ClassLoader bundle;

    PayaraFirstTransaction(BootstrapContext context) {
        bundle = PayaraRecovery.isPayara(context) ? findBundle() : null;
    }

    /** The bundle does not export the package that is needed, but that of this class. */
    private static ClassLoader findBundle() {
        try {
            return PayaraFirstTransaction.class.getClassLoader().loadClass("com.sun.jts.jta.TransactionManagerImpl").getClassLoader();
        } catch (ClassNotFoundException e) {
            warn(e);
            return null;
        }
    }

    /**
     * Must be called before applications start. Payara creates and starts the thread of its automatic recovery in the first transaction or at the end
     * of its startup. If the two coincide, the thread is never started. This only creates it, so the recovery begins no earlier.
     */
    void createRecoveryThread() {
        if (bundle == null) {
            return;
        }
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        // Payara keeps the new thread, and with it the context class loader that it inherits.
        current.setContextClassLoader(bundle);
        try {
            // Before Payara counts itself as recoverable, this call would declare its recovery complete.
            if (isConfigured("isRecoverable") && recoversAutomatically()) {
                call(bundle.loadClass(PACKAGE + "RecoveryManager"), "initialise");
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            warn(e);
        } finally {
            current.setContextClassLoader(before);
        }
    }

    /**
     * Must be called in a transaction, before any branch commits. Without an automatic recovery in this run, the first commit opens Payara's log.
     * Concurrent ones open it twice, and leave a log that the next recovery reads until the heap is full.
     */
    void openLog() {
        try {
            if (bundle != null && logsToFiles()) {
                Class<?> log = bundle.loadClass(PACKAGE + "CoordinatorLog");
                // Payara's recovery and other adapters take the same lock.
                synchronized (log) {
                    call(log, "openLog");
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            warn(e);
        }
    }

    private boolean logsToFiles() throws ReflectiveOperationException {
        return isConfigured("isRecoverable") && !isConfigured("isFileLoggingDisabled") && !isConfigured("isDBLoggingEnabled");
    }

    private boolean isConfigured(String getter) throws ReflectiveOperationException {
        return (boolean) call(bundle.loadClass(PACKAGE + "Configuration"), getter);
    }

    /** The setting as the transaction manager has read it at its start. Payara's name for it is misleading. */
    private boolean recoversAutomatically() throws ReflectiveOperationException {
        Method property = bundle.loadClass(PACKAGE + "Configuration").getMethod("getPropertyValue", String.class);
        return "true".equals(property.invoke(null, "com.sun.jts.ManualRecovery"));
    }

    private static Object call(Class<?> type, String name) throws ReflectiveOperationException {
        Method method = type.getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(null);
    }

    private static void warn(Exception cause) {
        System.getLogger(PayaraFirstTransaction.class.getName()).log(Level.WARNING, "Payara's transaction manager cannot be prepared, so the first "
                + "transactions of this run may prevent its recovery after a crash", cause);
    }
}
