package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.history.Checker;
import org.milena.broker.history.LateEndTxn;
import org.milena.broker.history.Workload;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/**
 * In the manner of Jepsen's Kafka workload: clients write and read in transactions over several partitions, while the broker is killed,
 * the group rebalances and EndTxn requests come late. {@link Checker} says what must not be seen. {@code -Dkills=} for as long as you
 * like; docs/internals/testing.md has the commands.
 */
@SecondTier
class TransactionHistoryTest {

    private static final int PARTITIONS = 4;

    @TempDir
    Path dir;

    @Test
    void noAnomalyWithTheClassicProtocol() throws Exception {
        noAnomaly("classic");
    }

    @Test
    @LongRun
    void noAnomalyWithTheConsumerProtocol() throws Exception {
        noAnomaly("consumer");
    }

    private void noAnomaly(String protocol) throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        int kills = Integer.getInteger("kills", Scene.count(2, 6));
        try (LateEndTxn network = new LateEndTxn(seed);
             ForkedBroker broker = new ForkedBroker(dir, List.of("-Xmx256m"), settings("log.segment.bytes", "1048576",
                     "advertised.listeners", "PLAINTEXT://127.0.0.1:" + network.port(), "transaction.state.log.num.partitions", "3",
                     "offsets.topic.num.partitions", "3")).start()) {
            broker.awaitServing();
            network.forwardTo(broker.port());
            Scene.createTopic(network.port(), "t", PARTITIONS, Map.of());
            try (Workload load = new Workload("127.0.0.1:" + network.port(), "t", PARTITIONS, 5, protocol, Scene.SESSION_MS,
                    Duration.ofSeconds(Scene.PATIENCE_S), seed)) {
                for (int kill = 0; kill < kills; kill++) {
                    load.awaitProgress(100);
                    TimeUnit.MILLISECONDS.sleep(random.nextInt(1000)); // the random moment
                    broker.kill();
                    broker.start();
                }
                int late = network.overtaken();
                load.awaitProgress(100);
                Wait.until("late EndTxn requests", () -> network.overtaken() > late);
                var history = load.finish();
                System.out.println("TransactionHistoryTest(" + protocol + "): " + kills + " kills, " + network.late() + " EndTxn late, "
                        + network.overtaken() + " of them overtaken, " + load);
                List<Checker.Anomaly> anomalies = Checker.anomalies(history);
                if (!anomalies.isEmpty()) { // once in a hundred kills: what would tell why must be kept
                    Path kept = Path.of("target", "TransactionHistoryTest-" + protocol + ".txt");
                    Files.write(kept, Stream.concat(history.transactions().stream().map(Objects::toString), broker.output().stream()).toList());
                }
                assertThat(anomalies).isEmpty();
            }
        }
    }

    private static Map<String, String> settings(String... more) {
        Map<String, String> settings = new HashMap<>(Scene.SHORT_SESSIONS);
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }
}
