package org.milena.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.config.SettingsBesideLogs;
import org.milena.broker.controller.recovery.StartupReconciliation;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.TestAuthorizers;

class StartupReconciliationTest {

    @TempDir
    Path directory;
    private AdminFixture broker;

    @BeforeEach
    void start() {
        broker = new AdminFixture(directory);
    }

    private FakeLog found(String topic, int partition, Uuid id) {
        TopicPartition tp = new TopicPartition(topic, partition);
        FakeLog log = new FakeLog(tp, id, broker.logs.directories.get(0), LogConfigs.of(BrokerConfig.of(Map.of()), Map.of(), false));
        broker.logs.logs.put(tp, log);
        return log;
    }

    private PartitionImage partition(String topic, int index) {
        return broker.image().topic(topic).partitions().get(index);
    }

    @Test
    void everyStartLeadsUnderAHigherEpoch() {
        broker.create("t", 2);
        assertThat(partition("t", 0).leaderEpoch()).isZero();
        broker.start();
        assertThat(partition("t", 0).leaderEpoch()).isEqualTo(1);
        assertThat(broker.logs.led).containsEntry(new TopicPartition("t", 1), 1);
        broker.start();
        assertThat(partition("t", 0).leaderEpoch()).isEqualTo(2);
        assertThat(broker.store.load().topics().get(0).partitions().get(0).leaderEpoch()).isEqualTo(2);
    }

    @Test
    void theEpochLiesAboveTheCheckpoint() {
        broker.create("t", 1);
        broker.logs.logs.get(new TopicPartition("t", 0)).latestEpoch = 41;
        broker.start();
        assertThat(partition("t", 0).leaderEpoch()).isEqualTo(42);
        assertThat(broker.logs.led).containsEntry(new TopicPartition("t", 0), 42);
    }

    @Test
    void clusterIdAndIncarnationsLast() {
        String clusterId = broker.image().clusterId();
        assertThat(clusterId).isEqualTo("cluster-of-tests");
        long next = broker.admin.start(broker.store.clusterId("another"), List.of(AdminFixture.SELF));
        assertThat(broker.image().clusterId()).isEqualTo(clusterId);
        assertThat(broker.admin.start(clusterId, List.of(AdminFixture.SELF))).isEqualTo(next + 1);
    }

    @Test
    void anEmptyDatabaseTakesTopicsWithTheSettingsBesideTheirLogs() {
        Uuid id = broker.create("t", 3, "retention.ms", "-1").topicId();
        broker = new AdminFixture(new InMemoryMetadataStore(), broker.logs, Map.of());
        assertThat(broker.image().topic("t").id()).isEqualTo(id);
        assertThat(broker.image().topic("t").configs()).containsExactlyEntriesOf(Map.of("retention.ms", "-1"));
        assertThat(broker.image().topic("t").configsHeld()).isFalse();
        assertThat(broker.image().topic("t").partitions()).hasSize(3);
        assertThat(broker.logs.logs.get(new TopicPartition("t", 2)).config.retentionMs()).isEqualTo(-1);
    }

    /** A topic without settings of its own lives by those of all brokers. */
    @Test
    void anEmptyDatabaseTakesTheDynamicSettingsBesideTheLogs() {
        alter(ConfigResource.Type.BROKER, "", "log.retention.ms", "-1");
        alter(ConfigResource.Type.BROKER, "1", "message.max.bytes", "5000");
        alter(ConfigResource.Type.GROUP, "g", "consumer.heartbeat.interval.ms", "7000");
        broker.create("t", 1);
        var brokers = broker.image().brokerConfigs();
        var groups = broker.image().groupConfigs();
        try (Logged log = new Logged(SettingsBesideLogs.class.getName())) {
            broker = new AdminFixture(new InMemoryMetadataStore(), broker.logs, Map.of());
            assertThat(log.messages()).singleElement().asString().contains("database is empty", "log.retention.ms=-1");
        }
        assertThat(broker.logs.logs.get(new TopicPartition("t", 0)).config.retentionMs()).isEqualTo(-1);
        assertThat(broker.image().brokerConfigs()).isEqualTo(brokers);
        assertThat(broker.image().groupConfigs()).isEqualTo(groups);
        assertThat(broker.store.load().configs()).containsAllEntriesOf(Map.of("broker", brokers, "group", groups));
    }

    /** Restored from a backup, or left over from a time before another one: it must not delete what is kept since. */
    @Test
    void aDatabaseThatHasNotSeenTheLastStartTakesTheSettingsBesideTheLogs() {
        alter(ConfigResource.Type.BROKER, "", "log.retention.ms", "1000");
        broker.create("t", 1, "retention.ms", "1000", "segment.bytes", "2000000");
        broker.create("elsewhere", 1, "retention.ms", "-1");
        InMemoryMetadataStore backup = broker.store.copy();
        alter(ConfigResource.Type.BROKER, "", "log.retention.ms", "-1");
        alter(ConfigResource.Type.TOPIC, "t", "retention.ms", "-1");
        broker.start();
        broker.start();
        var brokers = broker.image().brokerConfigs();
        int epoch = partition("t", 0).leaderEpoch();
        broker.logs.logs.remove(new TopicPartition("elsewhere", 0)); // its log directory is away
        backup.failWith("u", new OutOfMemoryError("the process is dead"));
        found("u", 0, new Uuid(7, 7));
        assertThatThrownBy(() -> new AdminFixture(backup, broker.logs, Map.of())).as("a start that is cut short").isInstanceOf(OutOfMemoryError.class);
        backup.failWith(null, null);
        try (Logged log = new Logged(SettingsBesideLogs.class.getName())) {
            broker = new AdminFixture(backup, broker.logs, Map.of());
            assertThat(log.messages()).singleElement().asString().contains("older than the log directories");
        }
        assertThat(broker.image().brokerConfigs()).isEqualTo(brokers);
        assertThat(broker.image().topic("t").configs()).isEqualTo(Map.of("retention.ms", "-1", "segment.bytes", "2000000"));
        assertThat(broker.image().topic("elsewhere").configs()).isEqualTo(Map.of("retention.ms", "-1"));
        assertThat(broker.logs.logs.get(new TopicPartition("t", 0)).config.retentionMs()).isEqualTo(-1);
        assertThat(partition("t", 0).leaderEpoch()).isGreaterThan(epoch);
        try (Logged log = new Logged(SettingsBesideLogs.class.getName())) {
            broker.start();
            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void aDatabaseThatKnowsSomethingIsBelieved() {
        broker.create("t", 1);
        alter(ConfigResource.Type.BROKER, "", "log.retention.ms", "-1");
        broker.store.alterConfigs("broker", "", Collections.singletonMap("log.retention.ms", null));
        broker.start();
        assertThat(broker.image().brokerConfigs()).isEmpty();
        assertThat(broker.logs.savedSettings().getOrDefault("broker", Map.of())).as("and saved again").isEmpty();
    }

    private void alter(ConfigResource.Type type, String name, String key, String value) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
        resource.configs().add(new IncrementalAlterConfigsRequestData.AlterableConfig().setName(key).setValue(value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        assertThat(broker.admin.incrementalAlterConfigs(request, TestAuthorizers.UNRESTRICTED).join().responses().get(0).errorMessage()).isNull();
    }

    @Test
    void aKafkaDirectoryWithoutItsMetadataIsHeldUntilItsSettingsAreKnown() {
        found("old", 0, new Uuid(7, 7)).latestEpoch = 5;
        found("old", 1, new Uuid(7, 7));
        try (Logged log = new Logged(StartupReconciliation.class.getName())) {
            broker.start();
            assertThat(log.messages()).filteredOn(m -> m.contains("suspended")).singleElement().asString()
                    .contains("old", "cleanup.policy and, if it includes delete, retention.ms and retention.bytes");
        }
        assertThat(broker.image().topic("old").configsHeld()).isTrue();
        assertThat(broker.logs.logs.get(new TopicPartition("old", 0)).config.held()).isTrue();
        assertThat(partition("old", 0).leaderEpoch()).as("running clients know epochs that left no record").isEqualTo(1_000_006);
        assertThat(partition("old", 1).leaderEpoch()).isEqualTo(1_000_000);
        broker.start();
        assertThat(broker.image().topic("old").configsHeld()).as("after another start").isTrue();
    }

    @Test
    void ourOwnTopicsSettingsAreAlwaysKnown() {
        found("__consumer_offsets", 0, new Uuid(8, 8));
        found("__cluster_metadata", 0, new Uuid(9, 9));
        broker.start();
        assertThat(broker.image().topic("__consumer_offsets").configsHeld()).isFalse();
        assertThat(broker.image().topic("__consumer_offsets").configs()).containsEntry("cleanup.policy", "compact");
        assertThat(broker.image().topic("__consumer_offsets").internal()).isTrue();
        assertThat(broker.image().topic("__cluster_metadata")).isNull();
    }

    @Test
    void aPartitionGapIsFilled() {
        found("gap", 2, new Uuid(7, 7));
        broker.start();
        assertThat(broker.image().topic("gap").partitions()).extracting(PartitionImage::index).containsExactly(0, 1, 2);
        assertThat(broker.logs.led).containsKeys(new TopicPartition("gap", 0), new TopicPartition("gap", 2));
    }

    @Test
    void partitionsThatACrashKeptFromTheDatabaseAreAdded() {
        Uuid id = broker.create("t", 1).topicId();
        found("t", 1, id);
        broker.start();
        assertThat(broker.image().topic("t").partitions()).hasSize(2);
        assertThat(broker.store.load().topics().get(0).partitions()).hasSize(2);
    }

    @Test
    void aPartitionThatIsNowhereWhileADirectoryIsOfflineIsNotMadeAnew() {
        broker.create("t", 2);
        FakeLogs.Dir failed = new FakeLogs.Dir(directory.resolve("failed"));
        failed.failure = "Input/output error";
        broker.logs.directories.add(failed);
        broker.logs.logs.remove(new TopicPartition("t", 1));
        broker.start();
        assertThat(broker.image().topic("t").partitions()).extracting(PartitionImage::leader).containsExactly(1, -1);
        assertThat(broker.logs.logs).doesNotContainKey(new TopicPartition("t", 1));
    }

    private static int election(AdminFixture broker, ElectionType type, int partition) {
        var asked = new ElectLeadersRequestData.TopicPartitionsCollection();
        asked.add(new ElectLeadersRequestData.TopicPartitions().setTopic("t").setPartitions(List.of(partition)));
        return broker.admin.electLeaders(new ElectLeadersRequestData().setElectionType(type.value).setTopicPartitions(asked)).join()
                .replicaElectionResults().get(0).partitionResult().get(0).errorCode();
    }

    @Test
    void aPartitionThatNoDirectoryHoldsBeginsAnewOnlyWhenAnOperatorWantsIt() {
        broker.create("t", 3, "retention.ms", "5000");
        broker.logs.logs.remove(new TopicPartition("t", 1));
        broker.logs.logs.remove(new TopicPartition("t", 2));
        try (Logged log = new Logged(StartupReconciliation.class.getName())) {
            broker.start();
            assertThat(log.messages()).singleElement().asString().startsWith("2 partitions have no leader").contains("[t-1, t-2]", "unclean");
        }
        assertThat(broker.image().topic("t").partitions()).extracting(PartitionImage::leader).containsExactly(1, -1, -1);
        assertThat(broker.logs.logs).containsOnlyKeys(new TopicPartition("t", 0));

        assertThat(election(broker, ElectionType.PREFERRED, 1)).isEqualTo(Errors.PREFERRED_LEADER_NOT_AVAILABLE.code());
        FakeLogs.Dir failed = new FakeLogs.Dir(directory.resolve("failed"));
        failed.failure = "Input/output error";
        broker.logs.directories.add(failed);
        assertThat(election(broker, ElectionType.UNCLEAN, 1)).as("it may be in the failed one").isEqualTo(Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE.code());
        broker.logs.directories.remove(failed);
        assertThat(election(broker, ElectionType.UNCLEAN, 1)).isEqualTo(Errors.NONE.code());
        assertThat(election(broker, ElectionType.UNCLEAN, 1)).isEqualTo(Errors.ELECTION_NOT_NEEDED.code());
        assertThat(broker.image().topic("t").partitions()).extracting(PartitionImage::leader).containsExactly(1, 1, -1);
        assertThat(broker.logs.led).containsEntry(new TopicPartition("t", 1), 1).doesNotContainKey(new TopicPartition("t", 2));
        assertThat(broker.logs.logs.get(new TopicPartition("t", 1)).config.retentionMs()).isEqualTo(5000);
    }

    @Test
    void aPartitionThatCanNotBeOpenedTakesNoOtherWithIt() {
        broker.create("t", 3);
        broker.logs.unopenable = new TopicPartition("t", 1);
        broker.start();
        assertThat(broker.image().topic("t").partitions()).extracting(PartitionImage::leader).containsExactly(1, -1, 1);
        assertThat(broker.logs.led).containsOnlyKeys(new TopicPartition("t", 0), new TopicPartition("t", 2));
    }

    @Test
    void logsOfAnotherTopicOfTheSameNameAreLeftAlone() {
        broker.create("t", 1);
        broker.logs.logs.clear();
        FakeLog stranger = found("t", 0, new Uuid(5, 5));
        broker.start();
        assertThat(broker.image().topicsById()).doesNotContainKey(new Uuid(5, 5));
        assertThat(broker.logs.logs.get(new TopicPartition("t", 0))).isSameAs(stranger);
        broker.admin.deleteTopics(new DeleteTopicsRequestData().setTopicNames(List.of("t")), (short) 5).join();
        assertThat(broker.logs.logs.get(new TopicPartition("t", 0))).as("also when their name is deleted").isSameAs(stranger);
        broker.start();
        assertThat(broker.image().topic("t").id()).isEqualTo(new Uuid(5, 5));
    }

    @Test
    void aTopicThatWasDeletedWhileItsDirectoryWasOfflineIsNotTakenForAnUnknownOne() {
        Uuid id = broker.create("t", 1).topicId();
        FakeLog away = broker.logs.logs.remove(new TopicPartition("t", 0));
        broker.logs.directories.get(0).failure = "Input/output error";
        broker.admin.deleteTopics(new DeleteTopicsRequestData().setTopicNames(List.of("t")), (short) 5).join();
        assertThat(broker.store.load().deleted()).containsExactly(id);
        broker.start();
        assertThat(broker.store.load().deleted()).as("until the directory has been seen").containsExactly(id);
        broker.logs.directories.get(0).failure = null;
        broker.logs.logs.put(new TopicPartition("t", 0), away);
        found("unknown", 0, new Uuid(5, 5));
        broker.start();
        assertThat(broker.image().topicsByName()).containsOnlyKeys("unknown");
        assertThat(broker.logs.logs).containsOnlyKeys(new TopicPartition("unknown", 0));
    }

    @Test
    void norOneThatWasDeletedWhileADiskWasNotMounted() {
        Uuid id = broker.create("t", 2).topicId();
        FakeLog away = broker.logs.logs.remove(new TopicPartition("t", 1));
        broker.start();
        broker.admin.deleteTopics(new DeleteTopicsRequestData().setTopicNames(List.of("t")), (short) 5).join();
        broker.start();
        assertThat(broker.store.load().deleted()).containsExactly(id);
        broker.logs.logs.put(new TopicPartition("t", 1), away);
        broker.start();
        assertThat(broker.image().topicsByName()).isEmpty();
        assertThat(broker.logs.logs).isEmpty();
    }

    @Test
    void aDeletionThatIsDoneIsForgotten() {
        broker.create("t", 1);
        broker.admin.deleteTopics(new DeleteTopicsRequestData().setTopicNames(List.of("t")), (short) 5).join();
        assertThat(broker.store.load().deleted()).isEmpty();
    }
}
