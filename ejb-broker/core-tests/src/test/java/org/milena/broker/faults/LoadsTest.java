package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.history.History;
import org.milena.broker.history.Read;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;

/** Tests the workloads of the fault tests: each survives the stop of a broker and passes its verification, and a partial transaction is detected. */
@LongRun
class LoadsTest {

    private static final List<String> INTERNAL = List.of("__consumer_offsets", "__transaction_state");

    @TempDir
    Path dir;

    private Brokers brokers;

    @BeforeEach
    void start() throws Exception {
        brokers = new Brokers(dir);
    }

    @AfterEach
    void stop() {
        brokers.close();
    }

    private String bootstrap() {
        return brokers.properties().getProperty("bootstrap.servers");
    }

    @Test
    void workloadsSurviveTheStopOfABrokerAndPassVerification() throws Exception {
        List<String> topics = List.of("left", "right", "classic", "consumer", "queue");
        for (String topic : topics) {
            brokers.createTopic(topic);
        }
        long seed = Seeds.one();
        try (TransactionalLoad transactions = new TransactionalLoad(bootstrap(), "left", "right", 3, 2, "consumer", seed);
             GroupLoad classic = new GroupLoad(bootstrap(), "classic", 3, 2, "classic", seed);
             GroupLoad consumer = new GroupLoad(bootstrap(), "consumer", 3, 2, "consumer", seed);
             ShareLoad queue = new ShareLoad(bootstrap(), "queue", 3, 2, seed)) {
            transactions.awaitProgress();
            classic.awaitProgress();
            consumer.awaitProgress();
            queue.awaitProgress();
            brokers.stop(2);
            transactions.awaitProgress();
            classic.awaitProgress();
            consumer.awaitProgress();
            queue.awaitProgress();
            queue.finishAndVerify();
            transactions.finish();
            classic.finish();
            consumer.finish();
            System.out.println("LoadsTest: " + transactions.committed() + " transactions; read by members: " + classic.recordsRead() + " records by "
                    + classic.joined() + ", " + consumer.recordsRead() + " by " + consumer.joined() + ", " + consumer.ownershipConflicts()
                    + " times two owners");
            transactions.verify();
            classic.verify();
            consumer.verify();
            assertDetectsPartialTransactions(transactions.history());
        }
        brokers.start(2);
        assertThat(replicas().verify(topics)).isPositive();
        assertThat(replicas().verify(INTERNAL)).isPositive();
    }

    /** Removes one partition's records from the history, and asserts that the verification fails. */
    private static void assertDetectsPartialTransactions(History complete) {
        Map<Integer, List<Read>> log = new HashMap<>(complete.log());
        log.put(5, List.of());
        History partial = new History(complete.transactions(), complete.acknowledged(), complete.sessions(), log, complete.groupOffsets());
        assertThatThrownBy(() -> TransactionalLoad.verify(partial)).isInstanceOf(AssertionError.class);
    }

    private ReplicaVerifier replicas() {
        return new ReplicaVerifier(bootstrap(), Map.of(1, logDir(1), 2, logDir(2), 3, logDir(3)));
    }

    private Path logDir(int node) {
        return brokers.broker(node).broker().logs().directories().get(0).path();
    }
}
