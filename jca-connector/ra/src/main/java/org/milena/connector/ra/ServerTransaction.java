package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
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
            AtomicReference<Method> getter = new AtomicReference<>();
            return () -> {
                if (getter.get() == null) {
                    getter.set(type.getClassLoader().loadClass("com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple")
                            .getMethod("getTransaction"));
                }
                return new OfNarayana(getter.get().invoke(null));
            };
        }
        return null;
    }

    /** WildFly's. A commit that Narayana will retry is no failure. */
    record OfNarayana(Object transaction) implements ServerTransaction {

        /** A constant of Narayana's TwoPhaseOutcome. */
        private static final Integer HEURISTIC_ROLLBACK = 3;
        /** Its constants HEURISTIC_MIXED and HEURISTIC_HAZARD. */
        private static final List<Integer> SPLIT_OUTCOMES = List.of(5, 6);

        @Override
        public Collection<?> resources() throws ReflectiveOperationException {
            return ServerFields.read(transaction, "_resources") instanceof Map<?, ?> resources ? resources.keySet() : List.of();
        }

        @Override
        public String productWithoutXa() throws ReflectiveOperationException {
            for (Object resource : resources()) {
                if (resource.getClass().getSimpleName().startsWith("LocalXAResource")) {
                    return (String) ServerFields.read(resource, "productName");
                }
            }
            return null;
        }

        @Override
        public String failure() throws ReflectiveOperationException {
            Object action = ServerFields.read(transaction, "_theTransaction");
            Object outcome = ServerFields.read(action, "heuristicDecision");
            if (!SPLIT_OUTCOMES.contains(outcome) && !outcome.equals(HEURISTIC_ROLLBACK)) {
                return null;
            }
            List<?> causes = (List<?>) ServerFields.read(action, "deferredThrowables");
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
            Object state = ServerFields.read(ServerFields.read(transaction, "jtsTx"), "tranState");
            return ((Map<?, ?>) ServerFields.read(state, "resourceStates")).keySet();
        }

        @Override
        public String productWithoutXa() throws ReflectiveOperationException, ResourceException {
            Object handle = ServerFields.read(transaction, "nonXAResource");
            Object pooled = handle == null ? null : handle.getClass().getMethod("getResource").invoke(handle);
            return pooled instanceof ManagedConnection connection ? connection.getMetaData().getEISProductName() : null;
        }

        @Override
        public String failure() throws ReflectiveOperationException {
            Object distributed = ServerFields.read(transaction, "jtsTx");
            Field field = distributed.getClass().getClassLoader().loadClass("com.sun.jts.CosTransactions.RecoveryManager")
                    .getDeclaredField("inCompleteTxMap");
            field.setAccessible(true);
            Map<?, ?> incomplete = (Map<?, ?>) field.get(null);
            if (incomplete.isEmpty()) {
                return null;
            }
            Object control = ServerFields.read(distributed, "control");
            boolean listed = incomplete.containsKey(ServerFields.read(control, "coord"));
            return listed ? "A resource did not carry out the decision. Payara has logged its exception" : null;
        }
    }
}
