package org.milena.tests.modules;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.AccessTimeout;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.milena.cdi.Listeners;
import org.milena.cdi.OnRecord;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** A startup singleton whose work takes longer than its other deliveries wait for its lock. One counted failure would dead-letter a record. */
@Singleton
@Startup
@AccessTimeout(value = 10, unit = TimeUnit.MILLISECONDS)
public class Till {

    @Inject
    Listeners listeners;
    @Inject
    @Topic("modules-sold")
    Sender<String> sold;

    /** WildFly starts the modules side by side, so this can be the last part of the application to start. */
    @PostConstruct
    void open() {
        try {
            if (System.getProperty("jboss.home.dir") != null && !Starts.SERVLETS.await(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("The servlets have not started");
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        Starts.note("singleton", listeners);
    }

    @OnRecord(topic = "modules-sales", group = "modules-till", deliveryCountLimit = 1)
    public void sell(String item) throws InterruptedException {
        work();
        sold.send("group " + item);
    }

    @OnRecord(topic = "modules-sales", group = "modules-till-queue", queue = true, deliveryCountLimit = 1, properties = "autoOffsetReset=earliest")
    public void sellFromQueue(String item) throws InterruptedException {
        work();
        sold.send("queue " + item);
    }

    /** The first delivery keeps the lock until both listeners have waited for it in vain. */
    private void work() throws InterruptedException {
        while (Stream.of("Till.sell", "Till.sellFromQueue").anyMatch(name -> listeners.get(name).status().lastError() == null)) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
