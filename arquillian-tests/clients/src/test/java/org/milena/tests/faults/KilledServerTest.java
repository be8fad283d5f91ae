package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.milena.broker.faults.Load;
import org.milena.broker.history.Checker;
import org.milena.broker.history.Workload;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Standalone;

/**
 * {@code kill -9} of WildFly under two loads, after a number of transactions that the seed decides: 5 times, or as often as {@code -Dkills} says.
 *
 * <p>Idempotent producers send with acks=all and a group commits offsets: every acknowledged record is there once, in order and at its offset, and
 * so is every acknowledged commit. Transactional clients read and write: no committed transaction is lost or torn, no aborted one is visible, and
 * the group's offsets agree with what it wrote.
 */
@LongRun
class KilledServerTest {
    private static final int PARTITIONS = 4;
    private static final int TRANSACTIONS = 100;
    /** Without a pause, the idempotent producers would leave no CPU time for the transactions. */
    private static final int PRODUCER_PAUSE_MS = 100;

    @Test
    void acknowledgedRecordsOffsetsAndTransactionsSurvive() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        int kills = Integer.getInteger("kills", 5);
        try (Standalone server = new Standalone("killed")) {
            String bootstrap = server.bootstrap();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                Cluster.get(admin.createTopics(List.of(new NewTopic("records", PARTITIONS, (short) 1),
                        new NewTopic("transactions", PARTITIONS, (short) 1))).all());
            }
            try (Load records = new Load(bootstrap, "records", PARTITIONS, 3, PRODUCER_PAUSE_MS);
                    Workload transactions = new Workload(bootstrap, "transactions", PARTITIONS, 4, "classic", 6000, ExternalProcess.PATIENCE, seed)) {
                for (int kill = 0; kill < kills; kill++) {
                    records.awaitProgress();
                    transactions.awaitProgress(TRANSACTIONS + random.nextInt(TRANSACTIONS));
                    server.killAndRestart();
                }
                records.awaitProgress();
                transactions.awaitProgress(TRANSACTIONS);
                records.finish();
                var history = transactions.finish();
                System.out.println("KilledServerTest: " + kills + " kills; " + records.acknowledged() + " records and " + records.commits()
                        + " commits acknowledged; " + transactions);
                records.verify();
                assertThat(Checker.anomalies(history)).isEmpty();
            }
        }
    }
}
