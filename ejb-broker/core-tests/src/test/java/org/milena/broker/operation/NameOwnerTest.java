package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.authorizer.Service;
import org.milena.common.DeadLetterMarks;
import org.milena.protocol.jms.ReplyTopics;
import org.milena.protocol.jms.SubscriptionId;

/** The API cannot use the constants of the other modules, so this test compares them. */
class NameOwnerTest {

    @Test
    void milenasOwnNamesAreRecognized() {
        assertThat(List.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME, Topic.SHARE_GROUP_STATE_TOPIC_NAME))
                .map(NameOwner::ofTopic).containsOnly(NameOwner.BROKER);
        assertThat(List.of(SchemaStorage.TOPIC, Service.CONNECT.prefix() + "-offsets", Service.SQL.prefix() + "-queries",
                ReplyTopics.PREFIX + "shop-1",
                "mm2-offset-syncs.old_1-0a1b2c3d.internal", "old_1-0a1b2c3d.checkpoints.internal")).map(NameOwner::ofTopic).containsExactly(
                NameOwner.SCHEMA_REGISTRY, NameOwner.CONNECT, NameOwner.SQL, NameOwner.JMS_REPLIES, NameOwner.MIGRATION, NameOwner.MIGRATION);
        assertThat(List.of(Service.CONNECT.prefix(), Service.SQL.prefix() + "-job-1-in", DeadLetterMarks.group("orders.DLT")))
                .map(NameOwner::ofGroup).containsExactly(NameOwner.CONNECT, NameOwner.SQL, NameOwner.DEAD_LETTERS);
        assertThat(List.of("connect-cluster-_milena-connect", "_milena-connect-files-0", "_milena-sql-job-1-out-0-1")).map(NameOwner::ofTransaction)
                .containsExactly(NameOwner.CONNECT, NameOwner.CONNECT, NameOwner.SQL);
    }

    @Test
    void whatCarriesAnApplicationsWorkIsNotHidden() {
        assertThat(List.of("orders.DLT", "_drafts", "__mine", "orders.replayed", "east.checkpoints.internal", "mm2-offset-syncs.east.internal"))
                .map(NameOwner::ofTopic).containsOnly(NameOwner.APPLICATION);
        assertThat(List.of("connect-files", new SubscriptionId("shop", "news", true).groupId())).map(NameOwner::ofGroup)
                .containsOnly(NameOwner.APPLICATION);
        assertThat(List.of("server-1#a#1", "milena-jms-a", "milena-connector-a")).map(NameOwner::ofTransaction).containsOnly(NameOwner.APPLICATION);
    }
}
