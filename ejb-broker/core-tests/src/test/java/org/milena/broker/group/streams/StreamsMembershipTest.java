package org.milena.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.group.GroupFixture.GROUP;
import static org.milena.broker.group.streams.StreamsFixture.active;
import static org.milena.broker.group.streams.StreamsFixture.heartbeat;
import static org.milena.broker.group.streams.StreamsFixture.join;
import static org.milena.broker.group.streams.StreamsFixture.tasks;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;

/** The life of a Streams group at its coordinator. Topic {@code t} has two partitions. */
class StreamsMembershipTest {

    private final StreamsFixture f = new StreamsFixture(2);

    @Test
    void aTaskIsRevokedBeforeItIsGranted() {
        int first = f.send(join("a")).memberEpoch();
        StreamsGroupHeartbeatResponseData b = f.send(join("b"));
        assertThat(tasks(b)).isEqualTo(active());

        StreamsGroupHeartbeatResponseData revoking = f.send(heartbeat("a", first, null));
        assertThat(tasks(revoking)).isEqualTo(active(0));
        assertThat(revoking.memberEpoch()).isEqualTo(first);
        f.failOver();
        assertThat(tasks(f.send(heartbeat("b", b.memberEpoch(), null)))).isNull();
        assertThat(f.describe().groupState()).isEqualTo("Reconciling");

        assertThat(f.send(heartbeat("a", first, active(0))).memberEpoch()).isEqualTo(b.memberEpoch());
        assertThat(tasks(f.send(heartbeat("b", b.memberEpoch(), null)))).isEqualTo(active(1));
        assertThat(f.describe().groupState()).isEqualTo("Stable");
    }

    @Test
    void anAssignmentWhoseResponseWasLostIsSentAgain() {
        int epoch = f.send(join("a")).memberEpoch();
        f.send(join("b"));
        f.send(heartbeat("a", epoch, active(0, 1)));

        assertThat(tasks(f.send(heartbeat("a", epoch, active(0, 1))))).isEqualTo(active(0));
        f.send(heartbeat("a", epoch, active(0)));
        assertThat(f.error(heartbeat("a", epoch, active(0)))).isEqualTo(Errors.NONE);
        assertThat(f.error(heartbeat("a", epoch, active(0, 1)))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
    }

    @Test
    void aMemberThatKeepsARevokedTaskIsRemovedAfterItsRebalanceTimeout() {
        int epoch = f.send(join("a")).memberEpoch();
        f.send(join("b"));
        f.send(heartbeat("a", epoch, null));
        f.groups.world.advance(19_999);
        assertThat(f.error(heartbeat("a", epoch, active(0, 1)))).isEqualTo(Errors.NONE);

        f.groups.world.advance(1);

        assertThat(f.error(heartbeat("a", epoch, null))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void theGroupIsNotReadyUntilItsTopicsExist() {
        f.setMetadata(Map.of(), Map.of());
        StreamsGroupHeartbeatResponseData response = f.send(join("a"));
        assertThat(statuses(response)).containsExactly(Status.MISSING_SOURCE_TOPICS);
        f.setMetadata(Map.of("t", 2), Map.of());
        response = f.send(heartbeat("a", response.memberEpoch(), null));
        assertThat(statuses(response)).containsExactly(Status.MISSING_INTERNAL_TOPICS);
        assertThat(f.describe().groupState()).isEqualTo("NotReady");

        f.setMetadata(Map.of("t", 2, "t-log", 2), Map.of());
        response = f.send(heartbeat("a", response.memberEpoch(), null));
        assertThat(statuses(response)).isEmpty();
        assertThat(tasks(response)).isEqualTo(active(0, 1));

        f.setMetadata(Map.of("t", 3, "t-log", 2), Map.of());
        response = f.send(heartbeat("a", response.memberEpoch(), null));
        assertThat(statuses(response)).containsExactly(Status.INCORRECTLY_PARTITIONED_TOPICS);
        assertThat(tasks(response)).isEqualTo(active());
    }

    @Test
    void aStaticMemberGetsItsTasksBackWithoutARebalance() {
        int epoch = f.send(join("a").setInstanceId("i")).memberEpoch();
        assertThat(f.error(join("a2").setInstanceId("i"))).isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        f.send(heartbeat("a", -2, null).setInstanceId("i"));
        f.failOver();

        StreamsGroupHeartbeatResponseData again = f.send(join("a2").setInstanceId("i").setProcessId("a"));

        assertThat(tasks(again)).isEqualTo(active(0, 1));
        assertThat(again.memberEpoch()).isEqualTo(epoch);
        assertThat(f.error(heartbeat("a", epoch, null).setInstanceId("i"))).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(f.groups.commit("a", epoch, "t", 0, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(f.groups.world.get(f.groups.coordinator.leaveGroup(StreamsFixture.INFO, new LeaveGroupRequestData().setGroupId(GROUP)
                .setMembers(List.of(new MemberIdentity().setGroupInstanceId("i"))))).members().get(0).errorCode()).isZero();
        assertThat(f.describe().groupState()).isEqualTo("Empty");
    }

    @Test
    void commitsAreFencedByTheTasksAssignmentEpoch() {
        int first = f.send(join("a")).memberEpoch();
        f.send(join("b"));
        f.send(heartbeat("a", first, null));
        assertThat(f.commitInTransaction("a", first, 1)).as("while it is being revoked").isEqualTo(Errors.NONE);
        int second = f.send(heartbeat("a", first, active(0))).memberEpoch();

        assertThat(f.groups.commit("a", first, "t", 0, 1)).isEqualTo(Errors.NONE);
        assertThat(f.groups.commit("a", first, "t", 1, 1)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(f.commitInTransaction("a", second, 1)).isEqualTo(Errors.STALE_MEMBER_EPOCH);

        f.send(heartbeat("b", -1, null));
        assertThat(tasks(f.send(heartbeat("a", second, null)))).isEqualTo(active(0, 1));
        assertThat(f.groups.commit("a", first, "t", 1, 1)).as("it had the task then, but not since").isEqualTo(Errors.STALE_MEMBER_EPOCH);
    }

    @Test
    void aResetRemovesTheMembersAndFencesTheirCommits() {
        int epoch = f.send(join("a")).memberEpoch();
        f.setMetadata(Map.of("t", 2, "t-log", 2), Map.of("streams.initial.rebalance.delay.ms", "1000"));
        f.groups.world.get(f.groups.coordinator.resetOffsets(new OffsetReset(GROUP, OffsetReset.MemberHandling.REJOIN,
                Map.of(new TopicPartition("t", 0), new OffsetReset.TargetOffset(Uuid.ZERO_UUID, 5)))));

        f.send(join("a"));

        assertThat(f.groups.commit("a", epoch, "t", 0, 9)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(f.groups.committed("t", 0)).isEqualTo(5);
    }

    @Test
    void emptyClassicAndStreamsGroupsConvertBothWaysAndKeepTheirOffsets() {
        f.groups.commit("", -1, "t", 0, 42);
        f.send(join("a"));
        assertThat(type()).isEqualTo("streams");
        assertThat(joinClassic()).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        f.send(heartbeat("a", -1, null));
        assertThat(f.groups.world.get(f.groups.coordinator.consumerGroupHeartbeat(StreamsFixture.INFO, new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GROUP).setMemberId("c").setRebalanceTimeoutMs(1).setSubscribedTopicNames(List.of("t")).setTopicPartitions(List.of())))
                .errorCode()).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());

        assertThat(joinClassic()).isEqualTo(Errors.MEMBER_ID_REQUIRED);
        f.failOver();

        assertThat(type()).isEqualTo("classic");
        assertThat(f.groups.committed("t", 0)).isEqualTo(42);
    }

    @Test
    void onlyAnEmptyGroupAcceptsANewTopology() {
        f.send(join("a"));
        StreamsGroupHeartbeatRequestData stateless = Topologies.join(GROUP, "b", Topologies.reading("0", "t"));
        assertThat(f.error(stateless)).isEqualTo(Errors.INVALID_REQUEST);

        f.groups.world.advance(StreamsFixture.SESSION_MS);

        assertThat(tasks(f.send(stateless))).isEqualTo(active(0, 1));
        f.failOver();
        assertThat(f.describe().topology().subtopologies().get(0).stateChangelogTopics()).isEmpty();
    }

    /** KAFKA-21370. */
    @Test
    void aTopologyEpochAheadOfTheGroupsIsInvalid() {
        f.send(join("a"));
        StreamsGroupHeartbeatRequestData ahead = join("b");
        ahead.topology().setEpoch(1);

        assertThat(f.error(ahead)).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY_EPOCH);
    }

    /** KAFKA-21302: Kafka Streams sorts every list of its topology except these. */
    @Test
    void theOrderOfCopartitionedTopicsIsNoDifferenceBetweenTopologies() {
        f.send(joinCopartitioned("a", copartitioned(0, 1), copartitioned(2, 3)));
        f.failOver();

        assertThat(f.send(joinCopartitioned("b", copartitioned(1, 0), copartitioned(2, 3))).errorCode()).isZero();
        assertThat(f.send(joinCopartitioned("c", copartitioned(2, 3), copartitioned(0, 1))).errorCode()).isZero();
        assertThat(f.error(joinCopartitioned("d", copartitioned(0, 2), copartitioned(1, 3)))).isEqualTo(Errors.INVALID_REQUEST);
    }

    private static StreamsGroupHeartbeatRequestData joinCopartitioned(String memberId, CopartitionGroup... groups) {
        return Topologies.join(GROUP, memberId, Topologies.reading("0", "t", "u", "v", "w").setCopartitionGroups(List.of(groups)));
    }

    private static CopartitionGroup copartitioned(int first, int second) {
        return new CopartitionGroup().setSourceTopics(List.of((short) first, (short) second));
    }

    @Test
    void aMemberCannotRejoinWithAnotherInstanceId() {
        f.send(join("a").setInstanceId("i"));
        f.send(join("dynamic"));

        assertThat(f.error(join("a").setInstanceId("unused"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(f.error(join("dynamic").setInstanceId("unused"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(f.send(join("a").setInstanceId("i")).errorCode()).isZero();
    }

    @Test
    void aShutdownRequestReachesEveryMemberAndEndsWithTheLast() {
        int epoch = f.send(join("a")).memberEpoch();
        f.send(join("b"));
        f.send(heartbeat("b", -1, null).setShutdownApplication(true));
        assertThat(statuses(f.send(heartbeat("a", epoch, null)))).containsExactly(Status.SHUTDOWN_APPLICATION);

        f.send(heartbeat("a", -1, null));

        assertThat(statuses(f.send(join("c")))).isEmpty();
    }

    @Test
    void aShutdownRequestEndsWhenAllStaticMembersHaveStopped() {
        f.send(join("a").setInstanceId("i"));
        f.send(join("b").setInstanceId("j"));
        f.send(heartbeat("b", -2, null).setInstanceId("j").setShutdownApplication(true));
        f.send(heartbeat("a", -2, null).setInstanceId("i").setShutdownApplication(true));

        assertThat(statuses(f.send(join("a2").setInstanceId("i")))).isEmpty();
    }

    @Test
    void anInstancesThreadsShareOneEndpointEntryWhoseEpochSurvivesAFailover() {
        Endpoint endpoint = new Endpoint().setHost("h").setPort(80);
        int first = f.send(join("a").setProcessId("p").setUserEndpoint(endpoint)).memberEpoch();
        int second = f.send(join("b").setProcessId("p").setUserEndpoint(endpoint)).memberEpoch();
        f.send(heartbeat("a", first, active(0)));

        StreamsGroupHeartbeatResponseData response = f.send(heartbeat("b", second, null));

        assertThat(response.partitionsByUserEndpoint()).singleElement().satisfies(instance ->
                assertThat(instance.activePartitions().get(0).partitions()).containsExactly(0, 1));
        f.failOver();
        StreamsGroupHeartbeatRequestData knowing = heartbeat("b", second, null).setEndpointInformationEpoch(response.endpointInformationEpoch());
        assertThat(f.send(knowing).partitionsByUserEndpoint()).isNull();
        f.send(heartbeat("a", -1, null));
        f.send(join("c").setUserEndpoint(new Endpoint().setHost("other").setPort(80)));
        assertThat(f.send(knowing).partitionsByUserEndpoint()).hasSize(2);
    }

    @Test
    void anEmptyGroupExpiresWithItsOffsets() {
        f.groups.commit("a", f.send(join("a")).memberEpoch(), "t", 0, 3);
        assertThat(f.groups.world.get(f.groups.coordinator.deleteGroups(List.of(GROUP))).get(0).errorCode())
                .isEqualTo(Errors.NON_EMPTY_GROUP.code());
        f.groups.world.advance(Duration.ofDays(6).toMillis());
        assertThat(f.groups.committed("t", 0)).isEqualTo(3);

        f.groups.world.advance(Duration.ofDays(2).toMillis());
        f.failOver();

        assertThat(type()).isNull();
    }

    @Test
    void replayAcceptsANewOwnerBeforeTheOldOwnersRelease() {
        TaskId task = new TaskId("0", 0);
        Current holding = new Current(2, 1, State.STABLE, active(0), Tasks.NONE, Map.of(task, 2));
        StreamsGroup group = new StreamsGroup(GROUP);

        List.of(StreamsRecords.member(GROUP, "gone", null), StreamsRecords.current(GROUP, "a", holding), StreamsRecords.current(GROUP, "b", holding),
                StreamsRecords.current(GROUP, "a", null)).forEach(record -> group.replay(record.key(), record.value()));

        assertThat(group.holders(task)).extracting(StreamsMember::memberId).containsExactly("b");
        assertThat(group.memberCount()).isOne();
    }

    private static List<Status> statuses(StreamsGroupHeartbeatResponseData response) {
        return response.status().stream().map(status -> Status.fromCode(status.statusCode())).toList();
    }

    private Errors joinClassic() {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(GROUP).setProtocolType("consumer").setSessionTimeoutMs(10_000);
        request.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("stream"));
        return Errors.forCode(f.groups.world.get(f.groups.join(9, request)).errorCode());
    }

    /** Null if the group does not exist. */
    private String type() {
        return f.groups.world.get(f.groups.coordinator.listGroups(new ListGroupsRequestData())).groups().stream()
                .map(group -> group.groupType()).findAny().orElse(null);
    }
}
