package org.milena.tests.store;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.OnRecord;
import org.milena.cdi.SendException;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** The manual's example, with more ways to end its transaction. */
@ApplicationScoped
@DeclareTopic(name = "store-purchases", partitions = 3, configs = "cleanup.policy=compact,delete")
@DeclareTopic(name = "store-payments", partitions = 3)
@DeclareTopic(name = "store-notes")
public class Store {

    @PersistenceContext
    EntityManager db;
    @Inject
    @Topic("store-purchases")
    Sender<Purchase> purchases;
    @Inject
    @Topic("store-notes")
    Sender<String> notes;
    @Inject
    @Topic(value = "store-notes", name = "audit", transactional = false)
    Sender<String> audit;
    @Inject
    Event<Purchase> placed;

    @Transactional
    public void place(String id, String way) {
        Purchase purchase = new Purchase();
        purchase.setId(id);
        db.persist(purchase);
        purchases.send(id, purchase);
        switch (way) {
            case "throw" -> {
                audit.send(id + " attempted");
                throw new IllegalStateException("Refused");
            }
            case "swallow" -> sendTooMuch();
            case "observe" -> placed.fire(purchase);
            default -> db.flush();
        }
    }

    private void sendTooMuch() {
        try {
            notes.send("x".repeat(2_000_000));
        } catch (SendException e) {
            audit.send("swallowed " + e.errorCode());
        }
    }

    void beforeCommit(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Purchase purchase) {
        notes.send(purchase.getId() + " committing");
    }

    void afterCommit(@Observes(during = TransactionPhase.AFTER_SUCCESS) Purchase purchase) {
        notes.send(purchase.getId() + " committed");
    }

    @OnRecord(topic = "store-payments", group = "store")
    void paid(Payment payment) {
        Purchase purchase = db.find(Purchase.class, payment.purchaseId());
        purchase.setPayments(purchase.getPayments() + 1);
        notes.send(payment.purchaseId() + " paid " + payment.cents());
    }

    /** Each as its id and the number of its payments. */
    public List<String> rows() {
        return db.createQuery("select p from Purchase p", Purchase.class).getResultList().stream()
                .map(purchase -> purchase.getId() + ":" + purchase.getPayments()).toList();
    }
}
