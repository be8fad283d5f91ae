package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.handler.share.QueueOperator.record;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** A leader that is not the controller applies the configs that were set just before a member's first fetch. */
class NewGroupConfigsTest {

    private static EmbeddedBroker start(Path dir, InMemoryMetadataStore store, int id) {
        return EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), Map.of("node.id", String.valueOf(id),
                "milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "1"));
    }

    @Test
    void aRecordThatFailsAtOnceGoesToTheNewDeadLetterTopic(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker controller = start(dir, store, 1); EmbeddedBroker leader = start(dir, store, 2);
             Admin admin = Admin.create(controller.properties())) {
            store.raiseLevel(Feature.DEAD_LETTER_ATTEMPTS.level(), Set.of()); // the brokers would take 30 s
            Wait.until("the feature level", () -> List.of(controller, leader).stream()
                    .allMatch(each -> each.broker().topics().features().isFinal(Feature.DEAD_LETTER_ATTEMPTS)));
            admin.createTopics(List.of(new NewTopic("dead", Map.of(0, List.of(1))))).all().get();
            ShareQueue queue = new ShareQueue(leader, admin);
            queue.append(Compression.NONE, record("a", null), record("b", null));
            try (ShareWire earlier = queue.member()) { // loads the share-partition
                assertThat(earlier.take(1)).isEqualTo("0-0x1");
                earlier.acknowledge(0, 0, ShareWire.ACCEPT);
            }

            queue.configure(ShareKeys.DEAD_LETTER_TOPIC, "dead");
            try (ShareWire member = queue.member()) {
                assertThat(member.take(1)).isEqualTo("1-1x1");
                member.acknowledge(1, 1, ShareWire.REJECT);
            }

            Wait.until("the dead letter", () -> controller.broker().replicas().led("dead", 0).highWatermark() == 1);
        }
    }
}
