package org.milena.benchmark.xa;

import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.atomic.AtomicLong;

/** Counts messages once their transactions are committed. */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
public class Deliveries {

    private final AtomicLong messages = new AtomicLong();

    @Resource
    private TransactionSynchronizationRegistry registry;

    /** Within the transaction of a delivery. */
    public void count(int delivered) {
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                // nothing to do then
            }

            @Override
            public void afterCompletion(int status) {
                if (status == Status.STATUS_COMMITTED) {
                    messages.addAndGet(delivered);
                }
            }
        });
    }

    public long messages() {
        return messages.get();
    }

    public void reset() {
        messages.set(0);
    }
}
