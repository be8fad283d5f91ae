package org.milena.connector.ra;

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

        /** The constants HEURISTIC_MIXED and HEURISTIC_HAZARD of Narayana's TwoPhaseOutcome. */
        private static final List<Integer> SPLIT_OUTCOMES = List.of(5, 6);

        @Override
        public Collection<?> resources() throws ReflectiveOperationException {
            return read(transaction, "_resources") instanceof Map<?, ?> resources ? resources.keySet() : List.of();
        }

        @Override
        public String failure() throws ReflectiveOperationException {
            Object action = read(transaction, "_theTransaction");
            if (!SPLIT_OUTCOMES.contains(read(action, "heuristicDecision"))) {
                return null;
            }
            List<?> causes = (List<?>) read(action, "deferredThrowables");
            return causes.stream().filter(XAException.class::isInstance).map(cause -> DeadLetters.message((Throwable) cause))
                    .reduce((earlier, later) -> later).orElse("A resource reported a heuristic outcome");
        }
    }

    /** Payara lists the transactions in which a commit has failed. It keeps no record of a heuristic outcome. */
    record OfPayara(Object transaction) implements ServerTransaction {

        @Override
        public Collection<?> resources() throws ReflectiveOperationException {
            return ((Map<?, ?>) read(read(read(transaction, "jtsTx"), "tranState"), "resourceStates")).keySet();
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
