package org.milena.connector.ra;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * Keeps the exception of a failed prepare, which Payara discards. Without it, a database that refuses every transaction looks like a record that
 * violates a deferred constraint. Just before the prepare, each resource of one transaction is wrapped in Payara's list of that transaction's
 * participants. The wrapper passes every call on unchanged. Used by the thread of the delivery.
 */
final class PayaraPrepare implements Synchronization {

    private static final String PARTICIPANT_CLASS = "com.sun.jts.jtsxa.OTSResourceImpl";
    private static final String RESOURCE_FIELD = "xaRes";

    /** The transaction of Payara's JTS. */
    private final Object transaction;
    private XAException failure;
    private ReflectiveOperationException unknownVersion;

    private PayaraPrepare(Object transaction) {
        this.transaction = transaction;
    }

    /** Whether the server is Payara. */
    static boolean isNeeded() {
        return System.getProperty("com.sun.aas.instanceRoot") != null;
    }

    /** Returns null if the transaction has no XA resource, or can only roll back. */
    static PayaraPrepare watch(Transaction current) throws ReflectiveOperationException, SystemException {
        Object distributed = ServerFields.read(current, "jtsTx");
        if (distributed == null || current.getStatus() != Status.STATUS_ACTIVE) {
            return null;
        }
        PayaraPrepare prepare = new PayaraPrepare(distributed);
        try {
            distributed.getClass().getMethod("registerInterposedSynchronization", Synchronization.class).invoke(distributed, prepare);
            return prepare;
        } catch (InvocationTargetException timedOutMeanwhile) {
            return null;
        }
    }

    /**
     * Returns the exception of the resource that has not prepared, or null.
     *
     * @throws ReflectiveOperationException if the resources could not be watched
     */
    XAException failure() throws ReflectiveOperationException {
        if (unknownVersion != null) {
            throw unknownVersion;
        }
        return failure;
    }

    @Override
    public void beforeCompletion() {
        try {
            List<?> participants = participants();
            if (participants.size() > 1) { // a single resource commits without a prepare
                for (Object participant : participants) {
                    wrap(participant);
                }
            }
        } catch (ReflectiveOperationException e) {
            unknownVersion = e;
        }
    }

    private List<?> participants() throws ReflectiveOperationException {
        Object current = transaction;
        for (String field : List.of("control", "coord", "participants", "resourceObjects")) {
            current = current == null ? null : ServerFields.read(current, field);
        }
        return current instanceof List<?> participants ? participants : List.of();
    }

    private void wrap(Object participant) throws ReflectiveOperationException {
        if (participant.getClass().getName().equals(PARTICIPANT_CLASS)) {
            Object resource = ServerFields.read(participant, RESOURCE_FIELD);
            Object wrapper = Proxy.newProxyInstance(PayaraPrepare.class.getClassLoader(), new Class<?>[] {XAResource.class},
                    (proxy, method, arguments) -> call(resource, method, arguments));
            ServerFields.write(participant, RESOURCE_FIELD, wrapper);
        }
    }

    /** Also passes on {@code equals} and {@code hashCode}, by which Payara finds the state of the resource. */
    private Object call(Object resource, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(resource, arguments);
        } catch (InvocationTargetException e) {
            if (method.getName().equals("prepare") && e.getCause() instanceof XAException refusal) {
                failure = refusal;
            }
            throw e.getCause();
        }
    }

    @Override
    public void afterCompletion(int status) {
        // The wrappers end with the transaction.
    }
}
