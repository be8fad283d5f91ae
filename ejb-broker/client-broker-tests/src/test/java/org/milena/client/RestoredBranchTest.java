package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.connector.OutboundRecord;

/** The connector's recovery against a broker whose logs are those of a recovery point. */
@Timeout(120)
class RestoredBranchTest {

    private static ResourceManager manager(String process) {
        return new ResourceManager(new ServerProcess("server", process), "i");
    }

    @Test
    void recoveryLeavesARestoredBranchAloneUnlessItsXidIsNamed(@TempDir Path dir) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        Map<String, String> settings = Map.of("transaction.state.log.num.partitions", "1");
        Xid prepared = ResourceManagerTest.xid();
        MetadataImage image;
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, settings); Cluster cluster = cluster(broker)) {
            ResourceManager original = manager("original");
            original.begin(cluster, ResourceManagerTest.xid(), 600_000).send(List.of(OutboundRecord.to("t").partition(0).value("open")));
            original.begin(cluster, prepared, 600_000).send(List.of(OutboundRecord.to("t").partition(0).value("prepared")));
            original.prepare(cluster, prepared);
            image = broker.broker().metadata().image();
        }
        TopicImage state = image.topic(TransactionTopic.NAME);
        new Restore("0-1", 0, Restore.Mode.TAKEN_OVER, 1, state.partitions().get(0).leaderEpoch() + 1, Set.of(state.id()), Map.of())
                .write(store, image);

        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, settings); Cluster cluster = cluster(broker)) {
            ResourceManager successor = manager("successor");
            assertThat(successor.recover(cluster)).isEmpty();
            assertThat(successor.leftInDoubt(cluster)).isEmpty();
            long producerId = broker.broker().transactions().branches().recover(null).join().get(0).branch().producerId();
            assertThat(InDoubtBranch.findByProducerId(producerId, cluster, Deadline.after(60_000)).restored()).isTrue();
            successor.commit(cluster, prepared, false);
            assertThat(ProducerTest.read(broker, "t", 1, "isolation.level", "read_committed")).map(ConsumerRecord::value).containsExactly("prepared");
        }
    }

    private static Cluster cluster(EmbeddedBroker broker) {
        return new Cluster(Way.SOCKET.to(broker), ClientConfig.DEFAULT);
    }
}
