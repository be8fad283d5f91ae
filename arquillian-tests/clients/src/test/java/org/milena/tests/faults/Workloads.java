package org.milena.tests.faults;

import java.util.List;
import org.milena.broker.faults.GroupLoad;
import org.milena.broker.faults.Load;
import org.milena.broker.faults.ShareLoad;
import org.milena.broker.faults.TransactionalLoad;
import org.milena.broker.faults.XaLoad;
import org.milena.tests.broker.Nodes;
import org.postgresql.xa.PGXADataSource;

/** Runs all workloads concurrently: idempotent and transactional producers, consumer and share groups, and XA transactions with a database. */
final class Workloads implements AutoCloseable {

    static final int PARTITIONS = 3;
    static final List<String> TOPICS = List.of("t", "left", "right", "classic", "consumer", "queue", "booked");

    private final Load records;
    private final TransactionalLoad transactions;
    private final GroupLoad classic;
    private final GroupLoad consumer;
    private final ShareLoad queue;
    private final XaLoad distributed;

    Workloads(Nodes nodes, long seed) throws Exception {
        String bootstrap = nodes.bootstrap();
        PGXADataSource database = new PGXADataSource();
        database.setUrl(nodes.databaseUrl());
        database.setUser("milena");
        records = new Load(bootstrap, "t", PARTITIONS, 2, 200);
        transactions = new TransactionalLoad(bootstrap, "left", "right", PARTITIONS, 2, "classic", seed);
        classic = new GroupLoad(bootstrap, "classic", PARTITIONS, 2, "classic", seed);
        consumer = new GroupLoad(bootstrap, "consumer", PARTITIONS, 2, "consumer", seed);
        queue = new ShareLoad(bootstrap, "queue", PARTITIONS, 2, seed);
        distributed = new XaLoad(bootstrap, "booked", PARTITIONS, database, seed);
    }

    /** Waits until every workload has made progress since this call. */
    void awaitProgress() throws Exception {
        awaitProgressWithoutDatabase();
        distributed.awaitProgress();
    }

    /** Like {@link #awaitProgress}, but ignores the XA workload, which also writes to the database. */
    void awaitProgressWithoutDatabase() throws Exception {
        records.awaitProgress();
        transactions.awaitProgress();
        classic.awaitProgress();
        consumer.awaitProgress();
        queue.awaitProgress();
    }

    void finish() throws Exception {
        records.finish();
        transactions.finish();
        classic.finish();
        consumer.finish();
        queue.finishAndVerify();
        distributed.finish();
    }

    void verify() throws Exception {
        records.verify();
        transactions.verify();
        classic.verify();
        consumer.verify();
        distributed.verify();
    }

    String summary() {
        return records.acknowledged() + " records, " + records.commits() + " commits, " + transactions.committed() + " transactions, "
                + (classic.recordsRead() + consumer.recordsRead()) + " records read by groups, " + queue.accepted() + " accepted by a share group, "
                + distributed.committed() + " distributed transactions";
    }

    @Override
    public void close() throws Exception {
        try (records; transactions; classic; consumer; queue; distributed) {
            // Closes every workload, even if closing another one fails.
        }
    }
}
