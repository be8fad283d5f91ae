package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.replication.TopicCounters;
import org.milena.broker.testing.TieredFixture;
import org.milena.broker.testing.Tiering;
import org.milena.testing.Wait;

/** A queue whose oldest messages are in remote storage. */
class TieredQueueTest {

    private static final int MESSAGES = 12;

    @Test
    void receiveNoWaitDoesNotTakeAnOutageForAnEmptyQueue(@TempDir Path dir) throws Exception {
        try (TieredFixture tiered = new TieredFixture(dir, "offsets.topic.num.partitions", "1");
             MilenaConnectionFactory factory = new MilenaConnectionFactory(tiered.broker().bootstrap());
             JMSContext context = factory.createContext()) {
            Queue queue = context.createQueue("jobs");
            context.createProducer().send(queue, TieredFixture.value(0));
            tiered.tier("jobs");
            IntStream.range(1, MESSAGES).forEach(id -> context.createProducer().send(queue, TieredFixture.value(id)));
            Tiering.awaitOffloaded(tiered.broker(), new TopicPartition("jobs", 0));
            TopicCounters counters = tiered.broker().broker().replicas().led("jobs", 0).counters();
            JMSConsumer consumer = context.createConsumer(queue);

            tiered.failDownloads();
            var drained = CompletableFuture.supplyAsync(() -> TestCluster.drain(consumer), task -> new Thread(task).start());
            Wait.until("the probe has failed", () -> counters.sums().fetchRequests() > 0);
            tiered.recover();

            assertThat(drained.get()).extracting(text -> TieredFixture.id(text)).isEqualTo(IntStream.range(0, MESSAGES).boxed().toList());
        }
    }
}
