package org.milena.broker.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.group.GroupFixture.GROUP;
import static org.milena.broker.group.GroupFixture.joinRequest;
import static org.milena.broker.group.GroupFixture.version;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.share.ShareGroupFixture;
import org.milena.broker.group.streams.Topologies;
import org.milena.broker.testing.RestoredImages;

/** A cluster that was restored from a recovery point has the groups' offsets, and none of their members. */
class RestoredGroupsTest {

    private final GroupFixture f = new GroupFixture(Map.of("group.streams.initial.rebalance.delay.ms", 0, "group.streams.assignment.interval.ms", 0));

    @BeforeEach
    void createTopic() {
        f.image = ShareGroupFixture.image(Map.of("t", 2), Map.of());
    }

    /** The fixture's first leader epoch is 1. */
    private void restore() {
        f.image = RestoredImages.of(f.image, OffsetsTopic.NAME, 2, Map.of());
        failOver();
    }

    private void failOver() {
        f.resign();
        f.restart();
    }

    @Test
    void classicMembersCannotCommitAndTheirSuccessorsStay() {
        List<String> survivors = f.stable(2);
        f.commit(survivors.get(0), 1, "t", 0, 5);
        restore();

        assertThat(f.state()).isEqualTo("Empty");
        assertThat(f.commit(survivors.get(0), 1, "t", 0, 9)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(f.committed("t", 0)).isEqualTo(5);
        String successor = f.stable(1).get(0);
        int appends = f.log.appends();
        failOver();
        assertThat(f.heartbeat(successor, 3)).isEqualTo(Errors.NONE);
        assertThat(f.log.appends()).isEqualTo(appends);
    }

    @Test
    void aStaticClassicMemberIsRemoved() {
        var joined = f.join(9, joinRequest("", "A"));
        f.world.advance(2 * GroupFixture.INITIAL_DELAY_MS);
        String survivor = f.world.get(joined).memberId();
        f.sync(survivor, 1, Map.of(survivor, "all"));
        restore();
        assertThat(f.heartbeat(survivor, "A", 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    private ConsumerGroupHeartbeatResponseData joinAsConsumer(String member, String instance) {
        return f.world.get(f.coordinator.consumerGroupHeartbeat(version(1), new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP)
                .setMemberId(member).setInstanceId(instance).setRebalanceTimeoutMs(1_000).setSubscribedTopicNames(List.of("t"))
                .setTopicPartitions(List.of())));
    }

    @Test
    void aStaticConsumerIsReplacedAtOnce() {
        int epoch = joinAsConsumer("survivor", "A").memberEpoch();
        f.commit("survivor", epoch, "t", 0, 5);
        restore();

        assertThat(f.commit("survivor", epoch, "t", 0, 9)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        ConsumerGroupHeartbeatResponseData successor = joinAsConsumer("successor", "A");
        assertThat(successor.assignment().topicPartitions().get(0).partitions()).containsExactly(0, 1);
        assertThat(f.committed("t", 0)).isEqualTo(5);
        failOver();
        assertThat(f.commit("successor", successor.memberEpoch(), "t", 0, 6)).isEqualTo(Errors.NONE);
    }

    @Test
    void aConsumerThatRejoinsCannotCommitWithAnEpochOfTheOriginalCluster() {
        int epoch = joinAsConsumer("survivor", null).memberEpoch();
        restore();
        joinAsConsumer("survivor", null);
        assertThat(IntStream.range(epoch, epoch + 5).mapToObj(old -> f.commit("survivor", old, "t", 0, 9))).containsOnly(Errors.STALE_MEMBER_EPOCH);
    }

    @Test
    void aRemovalThatFailsIsRepeatedAndMayTakeSeveralBatches() {
        IntStream.range(0, 10).forEach(i -> joinAsConsumer("m" + i, null));
        f.log.maxBatchBytes = 300;
        f.log.setFate(SimLog.Fate.FAIL);
        restore();
        f.log.setFate(SimLog.Fate.COMMIT);
        f.world.advance(1_000);
        assertThat(f.commit("m9", 11, "t", 0, 9)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    private CompletableFuture<ShareGroupHeartbeatResponseData> shareHeartbeat(String member, int epoch) {
        return f.coordinator.shareGroups().heartbeat(version(1), new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(member)
                .setMemberEpoch(epoch).setSubscribedTopicNames(List.of("t")));
    }

    @Test
    void shareMembersAreRemoved() {
        int epoch = f.world.get(shareHeartbeat("survivor", 0)).memberEpoch();
        f.world.get(shareHeartbeat("other", 0));
        restore();

        Errors error = f.world.get(shareHeartbeat("survivor", epoch).handle((response, e) -> Errors.forException(e)));
        assertThat(error).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(f.world.get(shareHeartbeat("successor", 0)).assignment().topicPartitions().get(0).partitions()).containsExactly(0, 1);
        failOver();
        assertThat(f.world.get(f.coordinator.shareGroups().describe(GROUP)).members()).map(member -> member.memberId()).containsExactly("successor");
    }

    private StreamsGroupHeartbeatResponseData joinAsStreams(String member) {
        return f.world.get(f.coordinator.streamsGroups().heartbeat(version(1), Topologies.join(GROUP, member, Topologies.reading("0", "t"))))
                .response();
    }

    @Test
    void streamsMembersAreRemoved() {
        int epoch = joinAsStreams("survivor").memberEpoch();
        restore();

        assertThat(f.commit("survivor", epoch, "t", 0, 9)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        StreamsGroupHeartbeatResponseData successor = joinAsStreams("successor");
        assertThat(successor.activeTasks().get(0).partitions()).containsExactly(0, 1);
        assertThat(successor.memberEpoch()).isGreaterThan(InheritedMembers.EPOCH_GAP);
        failOver();
        assertThat(f.commit("successor", successor.memberEpoch(), "t", 0, 6)).isEqualTo(Errors.NONE);
    }
}
