package org.milena.tests.modules;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Uses MicroProfile Fault Tolerance inside transactions, and once outside. */
@ApplicationScoped
public class Retried {

    private final AtomicInteger attempts = new AtomicInteger();

    @Inject
    @Topic("modules-retried")
    Sender<String> retried;

    @Retry
    @OnRecord(topic = "modules-flaky", group = "modules-flaky", redeliveryBackoffMs = 10)
    public void listen(String value) {
        retried.send(value);
        if (attempts.incrementAndGet() == 1) {
            throw new IllegalStateException("The first attempt fails");
        }
    }

    @Retry
    @Transactional
    public void inside(String value) {
        retried.send(value);
    }

    @Retry
    public void outside(String value) {
        retried.send(value);
    }
}
