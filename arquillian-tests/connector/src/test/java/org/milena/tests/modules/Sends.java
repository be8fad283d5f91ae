package org.milena.tests.modules;

import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import org.milena.cdi.SendException;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Sends from other threads than that of the transaction, twice in it, and after its end. */
@ApplicationScoped
public class Sends {

    /** The event of the transactional observers. */
    public record Done(String id) {
    }

    @Inject
    @Topic("modules-notes")
    Sender<String> notes;
    @Inject
    @Topic("modules-forked")
    Sender<String> forked;
    @Inject
    @Topic("modules-pooled")
    Sender<String> pooled;
    @Inject
    @Topic("modules-managed")
    Sender<String> managed;
    @Inject
    @Topic("modules-twice")
    Sender<String> twice;
    @Inject
    @Topic(value = "modules-notes", name = "independent", transactional = false)
    Sender<String> independent;
    @Inject
    Event<Done> done;

    /** Runs one of the ways in a transaction, and ends that. */
    public void run(String way, boolean commit) throws Exception {
        ManagedExecutorService executor = InitialContext.doLookup("java:comp/DefaultManagedExecutorService");
        UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
        String id = way + (commit ? " commit" : " rollback");
        notes.send(id + " unrelated");
        transaction.setTransactionTimeout(way.equals("late") ? 1 : 0);
        transaction.begin();
        try {
            switch (way) {
                case "observed" -> observe(id);
                case "doomed" -> {
                    transaction.setRollbackOnly();
                    done.fire(new Done(id));
                }
                case "late" -> sendAfterTimeout(id, transaction);
                default -> escape(id, executor);
            }
        } finally {
            transaction.setTransactionTimeout(0);
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        }
    }

    private void observe(String id) throws Exception {
        notes.send(id + " inside");
        done.fire(new Done(id));
        InitialContext.<TransactionSynchronizationRegistry>doLookup("java:comp/TransactionSynchronizationRegistry")
                .registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {
                        // Only the end matters.
                    }

                    @Override
                    public void afterCompletion(int status) {
                        notes.send(id + " synchronization");
                    }
                });
    }

    /** Payara looks for timeouts only every few seconds. */
    private void sendAfterTimeout(String id, UserTransaction transaction) throws Exception {
        done.fire(new Done(id));
        while (transaction.getStatus() != Status.STATUS_ROLLEDBACK && transaction.getStatus() != Status.STATUS_MARKED_ROLLBACK) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        done.fire(new Done(id + " second"));
        notes.send(id + " after the timeout");
    }

    /** A thread that joins a task of the common pool may run it itself, so the caller waits for a latch. */
    private void escape(String id, ManagedExecutorService executor) throws Exception {
        CountDownLatch sent = new CountDownLatch(1);
        ForkJoinPool.commonPool().execute(() -> {
            try {
                forked.send(id);
                independent.send(id + " independent");
            } finally {
                sent.countDown();
            }
        });
        sent.await();
        ExecutorService own = Executors.newSingleThreadExecutor();
        try {
            own.submit(() -> pooled.send(id)).get();
        } finally {
            own.shutdown();
        }
        executor.submit(() -> managed.send(id)).get();
        executor.submit(() -> independent.send(id + " independent")).get();
        twice.send(id);
        twice.send(id);
        notes.send("one key", id);
        notes.send("another key", id);
    }

    void completing(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Done event) {
        sendUnlessRefused(event.id() + " completing");
    }

    void succeeded(@Observes(during = TransactionPhase.AFTER_SUCCESS) Done event) {
        sendUnlessRefused(event.id() + " success");
    }

    /** In a failed transaction, Weld may notify all observers at once. An exception would keep it from notifying the others. */
    private void sendUnlessRefused(String note) {
        try {
            notes.send(note);
        } catch (SendException e) {
            System.getLogger(Sends.class.getName()).log(System.Logger.Level.INFO, "Refused: " + note);
        }
    }

    void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) Done event) {
        notes.send(event.id() + " failure");
    }

    void completed(@Observes(during = TransactionPhase.AFTER_COMPLETION) Done event) {
        notes.send(event.id() + " completion");
    }
}
