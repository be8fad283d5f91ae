package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAException;

/** What JTA does not report about a transaction that has completed, read from the application server by reflection. */
interface ServerTransaction {

    /** Finds the transaction of the calling thread. */
    interface Finder {
        ServerTransaction current() throws ReflectiveOperationException;
    }

    /** The XA resources that took part, as the transaction manager saw them. */
    Collection<?> resources() throws ReflectiveOperationException;

    /** Returns the product name of the resource that took part without XA, or null if there was none. */
    String productWithoutXa() throws ReflectiveOperationException, ResourceException;

    /** Returns why a resource has not carried out the decision and will not by itself, or null if there is no such resource. */
    String failure() throws ReflectiveOperationException;

    /** Returns null for an unknown transaction manager. */
    static Finder finder(TransactionSynchronizationRegistry registry) {
        Class<?> type = registry.getClass();
        if (type.getName().startsWith("com.sun.enterprise.")) {
            return () -> new OfPayara(registry.getTransactionKey());
        }
        if (type.getName().startsWith("org.jboss.") || type.getName().startsWith("org.wildfly.")) {
            return () -> new OfNarayana(type.getClassLoader().loadClass("com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple")
                    .getMethod("getTransaction").invoke(null));
        }
        return null;
    }

    /** Reads a field that the object's class declares or inherits. */
    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field.get(owner);
                }
            }
        }
        throw new NoSuchFieldException(owner.getClass().getName() + "." + name);
    }

    /** WildFly's. A commit that Narayana will retry is no failure. */
    record OfNarayana(Object transaction) implements ServerTransaction {

        /** A constant of Narayana's TwoPhaseOutcome. */
        private static final Integer HEURISTIC_ROLLBACK = 3;
        /** Its constants HEURISTIC_MIXED and HEURISTIC_HAZARD. */
        private static final List<Integer> SPLIT_OUTCOMES = List.of(5, 6);

        @Override
        public Collection<?> resources() throws ReflectiveOperationException {
            return read(transaction, "_resources") instanceof Map<?, ?> resources ? resources.keySet() : List.of();
        }

        @Override
        public String productWithoutXa() throws ReflectiveOperationException {
            for (Object resource : resources()) {
                if (resource.getClass().getSimpleName().startsWith("LocalXAResource")) {
                    return (String) read(resource, "productName");
                }
            }
            return null;
        }

        @Override
        public String failure() throws ReflectiveOperationException {
            Object action = read(transaction, "_theTransaction");
            Object outcome = read(action, "heuristicDecision");
            if (!SPLIT_OUTCOMES.contains(outcome) && !outcome.equals(HEURISTIC_ROLLBACK)) {
                return null;
            }
            List<?> causes = (List<?>) read(action, "deferredThrowables");
            XAException last = causes.stream().filter(XAException.class::isInstance).map(XAException.class::cast)
                    .reduce((earlier, later) -> later).orElse(null);
            // After XAER_RMERR from the first commit, Narayana rolls the other branches back, although that one may still be prepared.
            boolean isInDoubt = last != null && last.errorCode == XAException.XAER_RMERR;
            if (outcome.equals(HEURISTIC_ROLLBACK) && !isInDoubt) {
                return null;
            }
            return last == null ? "A resource reported a heuristic outcome" : DeadLetters.message(last);
        }
    }

    /** Payara lists the transactions in which a commit has failed. It keeps no record of a heuristic outcome. */
    record OfPayara(Object transaction) implements ServerTransaction {

        @Override
        public Collection<?> resources() throws ReflectiveOperationException {
            return ((Map<?, ?>) read(read(read(transaction, "jtsTx"), "tranState"), "resourceStates")).keySet();
        }

        @Override
        public String productWithoutXa() throws ReflectiveOperationException, ResourceException {
            Object handle = read(transaction, "nonXAResource");
            Object pooled = handle == null ? null : handle.getClass().getMethod("getResource").invoke(handle);
            return pooled instanceof ManagedConnection connection ? connection.getMetaData().getEISProductName() : null;
        }

        @Override
        public String failure() throws ReflectiveOperationException {
            Object distributed = read(transaction, "jtsTx");
            Field field = distributed.getClass().getClassLoader().loadClass("com.sun.jts.CosTransactions.RecoveryManager")
                    .getDeclaredField("inCompleteTxMap");
            field.setAccessible(true);
            Map<?, ?> incomplete = (Map<?, ?>) field.get(null);
            if (incomplete.isEmpty()) {
                return null;
            }
            Object control = read(distributed, "control");
            boolean listed = incomplete.containsKey(read(control, "coord"));
            return listed ? "A resource did not carry out the decision. Payara has logged its exception" : null;
        }
    }
}
