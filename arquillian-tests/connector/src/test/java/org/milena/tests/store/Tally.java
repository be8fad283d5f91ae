package org.milena.tests.store;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.milena.cdi.DeclareTopic;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** The smallest application that declares, receives and sends. */
@ApplicationScoped
@DeclareTopic(name = "store-tally")
@DeclareTopic(name = "store-tallied")
public class Tally {

    @Inject
    @Topic("store-tallied")
    Sender<Payment> tallied;

    @OnRecord(topic = "store-tally", group = "tally", deadLetterOn = IllegalArgumentException.class)
    void add(Payment payment) {
        tallied.send(new Payment(payment.purchaseId(), payment.cents() + 1));
    }

    @PreDestroy
    void farewell() {
        tallied.send(new Payment("farewell", 0));
    }
}
