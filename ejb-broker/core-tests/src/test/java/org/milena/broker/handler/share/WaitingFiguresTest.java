package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.config.QueueOptions.DELAYED_DELIVERY;
import static org.milena.broker.config.QueueOptions.KEY_ORDER;
import static org.milena.broker.handler.share.QueueOperator.FAR;
import static org.milena.broker.handler.share.QueueOperator.record;
import static org.milena.broker.handler.share.ShareWire.ACCEPT;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.QueueStatus.PartitionQueue;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.testing.Wait;

/** The figures and warnings about waiting records need no member. */
class WaitingFiguresTest {

    private static final Map<String, String> CONFIG = Map.of("offsets.topic.num.partitions", "1");
    private static final Waiting EXPECTED = new Waiting(2, 2, 0, 1, FAR, 0);

    private static void awaitFigures(EmbeddedBroker broker, ShareQueue queue) {
        Wait.untilAsserted("the figures", () -> {
            assertThat(broker.broker().sharePartitions().statistics()).isNotEmpty();
            assertThat(new QueueOperator(broker, queue).status().partitions()).extracting(PartitionQueue::waiting).containsExactly(EXPECTED);
        });
    }

    @Test
    void theyReturnAfterARestart(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        ShareQueue queue;
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, CONFIG); Admin admin = Admin.create(broker.properties())) {
            queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true", KEY_ORDER, "true");
            queue.append(Compression.NONE, record("a", FAR), record("b", "soon"), record("c", null), record("a", null), record("b", null));
            try (ShareWire member = queue.member()) {
                assertThat(member.take(5)).isEqualTo("2-2x1");
                member.acknowledge(2, 2, ACCEPT);
            }
            awaitFigures(broker, queue);
        }

        try (Logged logged = new Logged("org.milena.broker.share.WaitingWarnings");
             EmbeddedBroker broker = EmbeddedBroker.start(dir, store, CONFIG)) {
            awaitFigures(broker, queue);

            assertThat(new QueueOperator(broker, queue).scrape()).contains("milena_share_group_invalid_time_records{group=q,topic=q} 1");
            Wait.until("the warning", () -> logged.messages().stream().anyMatch(line -> line.contains("They wait until an operator")));
        }
    }

    @Test
    void anInvalidTimeIsFoundWithoutAFetch(@TempDir Path dir) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), CONFIG);
             Admin admin = Admin.create(broker.properties())) {
            ShareQueue queue = new ShareQueue(broker, admin, DELAYED_DELIVERY, "true");
            QueueOperator operator = new QueueOperator(broker, queue);
            queue.append(100, 10);
            broker.broker().operations().lagSampler().sample().join();
            for (long invalid = 1; invalid <= 2; invalid++) {
                queue.append(Compression.NONE, record("a", "soon"));
                long expected = invalid;
                Wait.until("the invalid time is counted", () -> operator.status().waiting().withoutValidTime() == expected);
            }
            try (ShareWire member = queue.member()) {
                assertThat(member.take(1)).as("looking ahead has delivered nothing").startsWith("0-").endsWith("x1");
            }
        }
    }
}
