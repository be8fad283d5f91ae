package org.milena.benchmark.xa;

import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

/** What both ordered beans do with a message. Checks that each message begins after the previous one of its key has ended, and begins only once. */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
public class OrderedWork {

    /** For each key, the position of the message that may begin; -1 while one is being processed. */
    private final AtomicLongArray next = new AtomicLongArray(Keys.COUNT);
    private final AtomicReference<String> violation = new AtomicReference<>();
    private final AtomicBoolean insertsRows = new AtomicBoolean();

    @EJB
    private Rows rows;
    @EJB
    private Deliveries deliveries;

    /** Runs in the transaction of a delivery. */
    public void process(long id) throws InterruptedException, SQLException {
        int key = Keys.key(id);
        if (next.getAndSet(key, -1) != Keys.position(id)) {
            violation.compareAndSet(null, "Message " + Keys.position(id) + " of key " + key + " has arrived out of order");
        }
        try {
            Thread.sleep(QueuedRecords.WORK_MS);
            if (insertsRows.get()) {
                rows.insert(id);
            }
            deliveries.count(1);
        } finally {
            next.set(key, Keys.position(id) + 1);
        }
    }

    /** The first violation of the order, or null. */
    public String violation() {
        return violation.get();
    }

    /** @param withRows whether each delivery also inserts a row, so that its transaction has two phases */
    public void reset(boolean withRows) {
        insertsRows.set(withRows);
        for (int key = 0; key < Keys.COUNT; key++) {
            next.set(key, 0);
        }
        violation.set(null);
    }
}
