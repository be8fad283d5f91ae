package org.milena.tests.outage;

import jakarta.annotation.Resource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.milena.connector.InboundRecord;

/** Persists each record, so that the database is first used at the commit. The record "slow" outlasts its transaction. */
public abstract class Payments {

    @PersistenceContext
    private EntityManager entities;

    @Resource(lookup = "java:app/payments")
    private DataSource database;

    @Resource
    private TransactionSynchronizationRegistry transaction;

    public void onRecord(InboundRecord<String, String> record) throws Exception {
        if (record.value().equals("slow")) {
            try (Connection connection = database.getConnection()) {
                while (transaction.getTransactionStatus() == Status.STATUS_ACTIVE) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
                connection.createStatement().execute("SELECT 1");
            }
        }
        entities.persist(new Payment(getClass().getSimpleName() + " " + record.value(), record.deliveryCount()));
    }
}
