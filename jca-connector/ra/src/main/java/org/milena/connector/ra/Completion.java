package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.lang.StackWalker.StackFrame;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Lets callbacks send after their transaction has completed: {@code Synchronization.afterCompletion}, and the CDI observers that it notifies.
 * The transaction is still associated with their thread.
 */
final class Completion {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final String CALLBACK = "afterCompletion";
    /** For an event that is fired in a transaction that can only roll back, this method of Weld notifies the observers at once. */
    private static final String EARLY_NOTIFIER = "notifyTransactionObservers";
    private static final Set<String> PHASES_AFTER_ROLLBACK = Set.of("AFTER_FAILURE", "AFTER_COMPLETION");
    /** The methods by which WildFly's interceptors leave the caller's transaction, for enterprise beans and for {@code @Transactional}. */
    private static final Set<String> BOUNDARY_METHODS = Set.of("invokeInOurTx", "invokeInNoTx");
    /** The other interceptors that may leave it: WildFly's for bean-managed transactions, and those of Payara. */
    private static final List<String> BOUNDARY_CLASSES = List.of("BMTInterceptor", "TransactionalInterceptorRequiresNew",
            "TransactionalInterceptorNotSupported", "EJBLocalObjectInvocationHandler", "EJBObjectInvocationHandler");

    /** Kept because every allocation needs it. Null until the first one. */
    private static volatile TransactionManager wildFlyManager;

    private Completion() {
    }

    /**
     * Whether the caller is a callback of a transaction whose outcome is decided. On WildFly, a method whose transaction has timed out sees the same
     * status as a callback after a rollback, but must not send. Only the stack tells them apart, and it is read only for a failed transaction.
     */
    static boolean isInCallback(int status) {
        return switch (status) {
            case Status.STATUS_COMMITTED -> true;
            case Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN -> indexOf(CALLBACK, frames()) >= 0 || isInEarlyObserver();
            case Status.STATUS_MARKED_ROLLBACK -> isInEarlyObserver();
            default -> false;
        };
    }

    /** The callers that share the current transaction, innermost first. */
    private static List<StackFrame> frames() {
        return STACK.walk(frames -> frames.takeWhile(frame -> !isBoundary(frame)).toList());
    }

    /** From such a frame on, the callers may belong to another transaction than the current one. */
    private static boolean isBoundary(StackFrame frame) {
        return BOUNDARY_METHODS.contains(frame.getMethodName()) || BOUNDARY_CLASSES.stream().anyMatch(frame.getClassName()::endsWith);
    }

    private static int indexOf(String method, List<StackFrame> frames) {
        return frames.stream().map(StackFrame::getMethodName).toList().indexOf(method);
    }

    /** Weld notifies observers of other phases in the same way, and these must not send. */
    private static boolean isInEarlyObserver() {
        List<StackFrame> frames = frames();
        int notifier = indexOf(EARLY_NOTIFIER, frames);
        return notifier >= 0 && frames.subList(0, notifier).stream().anyMatch(Completion::observesRollback);
    }

    private static boolean observesRollback(StackFrame frame) {
        try {
            Method method = frame.getDeclaringClass().getDeclaredMethod(frame.getMethodName(), frame.getMethodType().parameterArray());
            for (Annotation annotation : Arrays.stream(method.getParameterAnnotations()).flatMap(Arrays::stream).toList()) {
                if (annotation.annotationType().getName().equals("jakarta.enterprise.event.Observes")) {
                    return PHASES_AFTER_ROLLBACK.contains(annotation.annotationType().getMethod("during").invoke(annotation).toString());
                }
            }
            return false;
        } catch (ReflectiveOperationException | LinkageError notAnObserver) {
            return false;
        }
    }

    /** Takes a connection from the pool. A pool may refuse a thread whose transaction is not active, so that of a callback is suspended. */
    static Object allocate(ConnectionManager pool, ManagedConnectionFactory factory, ConnectionRequestInfo info) throws ResourceException {
        return PoolTransactions.isIronJacamar(pool) ? allocateOnWildFly(pool, factory, info) : allocateElsewhere(pool, factory, info);
    }

    /** The pool must not get to refuse: IronJacamar would take the connection back twice, and later hand out the one that it has destroyed. */
    private static Object allocateOnWildFly(ConnectionManager pool, ManagedConnectionFactory factory, ConnectionRequestInfo info)
            throws ResourceException {
        if (wildFlyManager == null) {
            wildFlyManager = ServerTransactions.manager();
        }
        try {
            boolean isCallback = isInCallback(wildFlyManager.getStatus());
            return isCallback ? allocateOutside(wildFlyManager, pool, factory, info) : pool.allocateConnection(factory, info);
        } catch (SystemException | InvalidTransactionException e) {
            throw new ResourceException("The caller's transaction cannot be suspended or resumed", e);
        }
    }

    /** Payara cannot resume a completed transaction, so only one that it has refused is suspended. */
    private static Object allocateElsewhere(ConnectionManager pool, ManagedConnectionFactory factory, ConnectionRequestInfo info)
            throws ResourceException {
        PayaraCallback payara = PayaraCallback.hideCompletedTransaction(pool);
        try {
            return pool.allocateConnection(factory, info);
        } catch (ResourceException refused) {
            if (PoolTransactions.of(pool) == PoolTransactions.UNKNOWN) {
                throw refused;
            }
            try {
                TransactionManager manager = ServerTransactions.manager();
                if (isInCallback(manager.getStatus())) {
                    return allocateOutside(manager, pool, factory, info);
                }
            } catch (SystemException | InvalidTransactionException e) {
                refused.addSuppressed(e);
            }
            throw refused;
        } finally {
            payara.restore();
        }
    }

    private static Object allocateOutside(TransactionManager manager, ConnectionManager pool, ManagedConnectionFactory factory,
                                          ConnectionRequestInfo info) throws ResourceException, SystemException, InvalidTransactionException {
        Transaction completed = manager.suspend();
        try {
            return pool.allocateConnection(factory, info);
        } finally {
            manager.resume(completed);
        }
    }
}
