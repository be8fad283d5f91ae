package org.milena.tests.jms.warehouse;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;

/** Scenarios about sends and synchronous receives in JTA transactions. */
@RequestScoped
public class TransactionScenarios {

    @Inject
    private JMSContext context;

    @Resource
    private ConnectionFactory factory;

    @Resource
    private UserTransaction transaction;

    @EJB
    private Dispatcher dispatcher;

    private void send(String queue, String text) {
        context.createProducer().send(Destinations.queue(queue), text);
    }

    public void userTransaction(Transcript out) throws Exception {
        transaction.begin();
        send("outbox", "user-rolled-back");
        Rows.insert("user-rolled-back", 0);
        transaction.rollback();
        transaction.begin();
        send("outbox", "user-committed-1");
        Rows.insert("user-committed", 0);
        send("outbox", "user-committed-2");
        transaction.commit();
        transaction.begin();
        send("outbox", "user-without-database");
        transaction.commit();
        out.add("sent", Messages.drain(context, "outbox", 3));
        out.add("rows", Rows.startingWith("user-"));
    }

    public void containerTransactions(Transcript out) throws Exception {
        dispatcher.dispatch("container-rolled-back", true);
        dispatcher.dispatch("container-committed", false);
        transaction.begin();
        dispatcher.dispatch("container-outer", false);
        dispatcher.dispatchSeparately("container-inner");
        dispatcher.dispatch("container-outer-resumed", false);
        transaction.rollback();
        out.add("sent", Messages.drain(context, "outbox", 2));
        out.add("rows", Rows.startingWith("container-"));
    }

    public void contextScopes(Transcript out) throws Exception {
        send("outbox", "request scope, before");
        transaction.begin();
        send("outbox", "transaction scope");
        transaction.rollback();
        send("outbox", "request scope, after");
        out.add("sent", Messages.drain(context, "outbox", 2));
    }

    public void severalConnectionsInOneTransaction(Transcript out) throws Exception {
        for (boolean commit : List.of(false, true)) {
            transaction.begin();
            try (JMSContext first = factory.createContext(); JMSContext second = factory.createContext()) {
                first.createProducer().send(Destinations.queue("outbox"), "first " + commit);
                second.createProducer().send(Destinations.queue("outbox"), "second " + commit);
            }
            send("outbox", "injected " + commit);
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        }
        out.add("sent", Messages.drain(context, "outbox", 3).stream().sorted().toList());
    }

    /** Artemis has no transcript of this. */
    public void sendsAfterCompletion(Transcript out) throws Exception {
        TransactionSynchronizationRegistry registry = InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
        for (boolean commit : List.of(true, false)) {
            try (JMSContext open = factory.createContext()) {
                transaction.begin();
                open.createProducer().send(Destinations.queue("outbox"), "inside " + commit);
                registry.registerInterposedSynchronization(new SendsAfterCompletion(open, commit));
                if (commit) {
                    transaction.commit();
                } else {
                    transaction.rollback();
                }
            }
        }
        try (JMSContext open = factory.createContext()) {
            transaction.setTransactionTimeout(1);
            transaction.begin();
            while (transaction.getStatus() != Status.STATUS_ROLLEDBACK && transaction.getStatus() != Status.STATUS_MARKED_ROLLBACK) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            out.addOutcome("after a timeout", () -> open.createProducer().send(Destinations.queue("outbox"), "late"));
        } finally {
            transaction.setTransactionTimeout(0);
            transaction.rollback();
        }
        out.add("sent", Messages.drain(context, "outbox", 5).stream().sorted().toList());
    }

    /** Sends through a context of its own, and through one that the transaction has used. */
    private final class SendsAfterCompletion implements Synchronization {

        private final JMSContext open;
        private final boolean commit;

        private SendsAfterCompletion(JMSContext open, boolean commit) {
            this.open = open;
            this.commit = commit;
        }

        @Override
        public void beforeCompletion() {
            // Only the end matters.
        }

        @Override
        public void afterCompletion(int status) {
            open.createProducer().send(Destinations.queue("outbox"), "open " + commit);
            try (JMSContext created = factory.createContext()) {
                created.createProducer().send(Destinations.queue("outbox"), "new " + commit);
            }
        }
    }

    public void receiveAndRollBack(Transcript out) throws Exception {
        send("inbox", "moved");
        for (boolean commit : List.of(false, false, true)) {
            transaction.begin();
            Message message = Messages.next(context, "inbox");
            out.add("received", Messages.delivery(message));
            context.createProducer().send(Destinations.queue("outbox"), message);
            Rows.insert("moved", Messages.deliveries(message));
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        }
        out.add("left", Messages.drain(context, "inbox", 0));
        out.add("sent", Messages.drain(context, "outbox", 1));
        out.add("rows", Rows.startingWith("moved"));
    }

    public void receiveInASessionBean(Transcript out) throws JMSException {
        send("inbox", "fetched");
        out.add("rolled back", dispatcher.fetch(true));
        out.add("committed", dispatcher.fetch(false));
        out.add("left", Messages.drain(context, "inbox", 0));
    }

    public void sessionModesWithoutATransaction(Transcript out) throws JMSException {
        for (int mode : List.of(Session.SESSION_TRANSACTED, Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE)) {
            try (Connection connection = factory.createConnection()) {
                out.addOutcome("mode " + mode, () -> {
                    Session session = connection.createSession(mode);
                    session.createProducer(Destinations.queue("outbox")).send(session.createTextMessage("mode " + mode));
                });
            }
        }
        out.add("sent without a commit", Messages.drain(context, "outbox", 0));
    }

    public void restrictionsOfTheContainer(Transcript out) throws Exception {
        try (Connection connection = factory.createConnection()) {
            out.addOutcome("setClientID", () -> connection.setClientID("mine"));
            Session session = connection.createSession();
            out.addOutcome("a second session", connection::createSession);
            out.addOutcome("stop", connection::stop);
            MessageConsumer consumer = session.createConsumer(Destinations.queue("inbox"));
            out.addOutcome("setMessageListener", () -> consumer.setMessageListener(Messages::text));
            out.addOutcome("an invalid selector", () -> session.createConsumer(Destinations.queue("inbox"), "region = = 1"));
        }
        transaction.begin();
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            out.addOutcome("commit in a JTA transaction", session::commit);
            out.addOutcome("rollback in a JTA transaction", session::rollback);
        } finally {
            transaction.rollback();
        }
    }
}
