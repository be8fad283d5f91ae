package org.milena.tests.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.MilenaException;

/** Runs work in a new transaction. As usual with {@code @Transactional}, a checked exception does not roll it back. */
@ApplicationScoped
public class Transactions {

    /** What runs in the transaction. */
    public interface Work {

        void run() throws Exception;
    }

    /** The event of the transactional observers. */
    public record Bought(MilenaConnectionFactory factory, String id) {

        void send(String suffix) throws MilenaException {
            try (MilenaConnection connection = factory.getConnection()) {
                connection.send(ShopServlet.TOPIC, id + suffix);
            }
        }
    }

    @Inject
    Event<Bought> bought;

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void run(Work work) throws Exception {
        work.run();
    }

    /** Has the observers send when the caller's transaction has completed. */
    public void afterwards(MilenaConnectionFactory factory, String id) {
        bought.fire(new Bought(factory, id));
    }

    void succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) Bought event) throws MilenaException {
        event.send("-success");
    }

    void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) Bought event) throws MilenaException {
        event.send("-failure");
    }

    void completed(@Observes(during = TransactionPhase.AFTER_COMPLETION) Bought event) throws MilenaException {
        event.send("-completed");
    }

    /** Runs the work in a {@link Synchronization} of the caller's transaction. */
    public void atCompletion(Work work) throws NamingException {
        InitialContext.<TransactionSynchronizationRegistry>doLookup("java:comp/TransactionSynchronizationRegistry")
                .registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        // Only the end matters.
                    }

                    @Override
                    public void afterCompletion(int status) {
                        try {
                            work.run();
                        } catch (Exception e) {
                            throw new IllegalStateException(e);
                        }
                    }
                });
    }

    /** Lets a transaction time out, and then tries the first work in it. If that is refused, it tries the second, and throws the refusal. */
    public void afterTimeout(Work first, Work second) throws Exception {
        UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
        transaction.setTransactionTimeout(1);
        transaction.begin();
        try {
            while (transaction.getStatus() != Status.STATUS_ROLLEDBACK && transaction.getStatus() != Status.STATUS_MARKED_ROLLBACK) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            first.run();
        } catch (MilenaException | IllegalStateException refused) { // WildFly closes the connection
            try {
                second.run();
            } catch (MilenaException e) {
                refused.addSuppressed(e);
            }
            throw refused;
        } finally {
            transaction.setTransactionTimeout(0);
            transaction.rollback();
        }
    }
}
