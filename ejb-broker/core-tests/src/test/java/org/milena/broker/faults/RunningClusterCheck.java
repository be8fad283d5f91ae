package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.milena.broker.history.Checker;
import org.milena.broker.history.Workload;
import org.milena.testing.Seeds;

/**
 * The workload of {@link TransactionHistoryTest} against the running cluster in {@code -Dbootstrap}, which may be Apache Kafka. No tier includes
 * this class: select it with {@code -Dtest}.
 */
class RunningClusterCheck {

    private static final int PARTITIONS = 4;

    @Test
    void noAnomalyInARunningCluster() throws Exception {
        long seed = Seeds.one();
        String bootstrap = System.getProperty("bootstrap");
        assertThat(bootstrap).as("-Dbootstrap").isNotBlank();
        String topic = "check-transactions-" + System.currentTimeMillis();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty()))).all().get(Scene.PATIENCE_S, TimeUnit.SECONDS);
        }
        try (Workload load = new Workload(bootstrap, topic, PARTITIONS, 8, "classic", 6000,
                Duration.ofSeconds(Scene.PATIENCE_S), seed)) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("seconds", 60));
            while (System.nanoTime() < end) {
                load.awaitProgress(1);
            }
            var history = load.finish();
            System.out.println("RunningClusterCheck: topic " + topic + " of " + bootstrap + ", " + load);
            assertThat(Checker.anomalies(history)).isEmpty();
        }
    }
}
