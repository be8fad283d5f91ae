package org.milena.broker.controller.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.NotControllerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.controller.AdminFixture;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.testing.Logged;

/** Tests that a batch reports only what it has stored. */
class PartitionBatchTest {

    @Test
    void aCompletedReassignmentIsLoggedOnlyAfterItsCommit(@TempDir Path directory) {
        AdminFixture broker = new AdminFixture(directory);
        broker.create("orders", 1);
        try (Logged logged = new Logged(PartitionBatch.class.getName())) {
            PartitionBatch first = completingBatch(broker);
            PartitionBatch stale = completingBatch(broker);
            assertThat(logged.messages()).isEmpty();
            first.commit();
            assertThatThrownBy(stale::commit).isInstanceOf(NotControllerException.class);
            assertThat(logged.messages()).containsExactly("The reassignment of partition orders-0 is complete. Its replicas are [1]");
        }
    }

    /** Returns a batch that completes the removal of replica 2. */
    private static PartitionBatch completingBatch(AdminFixture broker) {
        TopicImage topic = broker.image().topic("orders");
        PartitionImage current = topic.partitions().get(0);
        PartitionBatch batch = new PartitionBatch(broker.context, new Failover(broker.context, new StateChangeLog(), Set::of),
                ChangeReason.REASSIGNMENT);
        batch.change(topic, current, 1, current.leaderEpoch(), List.of(1, 2), new Reassignment(List.of(), List.of(2)), List.of(1), List.of(1));
        return batch;
    }
}
