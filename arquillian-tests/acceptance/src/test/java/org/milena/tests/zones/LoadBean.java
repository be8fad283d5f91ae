package org.milena.tests.zones;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Places orders while the file {@link #SWITCH} exists, with one thread for each partition. It runs in the servers, so it continues in a zone that is
 * cut off. Each commit is added to the partition's file in the ledger, which outlives the server and its base.
 */
@ApplicationScoped
public class LoadBean {

    public static final String SWITCH = "load";
    public static final int PARTITIONS = 3;

    private static final long INTERVAL_MS = 400;

    @Inject
    OrderBean orders;

    @Resource
    ManagedThreadFactory threads;

    void start(@Observes Startup event) {
        for (int i = 0; i < PARTITIONS; i++) {
            int partition = i;
            threads.newThread(() -> run(Path.of(System.getProperty("zones.ledger")), partition)).start();
        }
    }

    private void run(Path ledger, int partition) {
        while (!Thread.currentThread().isInterrupted()) {
            long beganMs = System.currentTimeMillis();
            if (Files.exists(ledger.resolve(SWITCH))) {
                place(ledger, partition, beganMs);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(beganMs + INTERVAL_MS - System.currentTimeMillis()));
        }
    }

    private void place(Path ledger, int partition, long beganMs) {
        String id = UUID.randomUUID().toString();
        try {
            orders.place(id, Integer.getInteger("zones.number"), partition);
            Files.writeString(ledger.resolve(String.valueOf(partition)), id + " " + beganMs + " " + System.currentTimeMillis() + "\n",
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (Exception e) {
            System.getLogger(LoadBean.class.getName()).log(System.Logger.Level.INFO,
                    "Order " + id + " for partition " + partition + " has failed after " + (System.currentTimeMillis() - beganMs) + " ms: " + e);
        }
    }
}
