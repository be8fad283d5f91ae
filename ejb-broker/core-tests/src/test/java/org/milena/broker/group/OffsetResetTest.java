package org.milena.broker.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.group.GroupFixture.GROUP;
import static org.milena.broker.group.GroupFixture.commitRequest;
import static org.milena.broker.group.GroupFixture.joinRequest;
import static org.milena.broker.group.GroupFixture.version;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.OffsetReset.MemberHandling;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.transaction.TransactionAdmission;

/** Tests an operator's offset reset, also for a group with active members. Commits that are still in flight must not overwrite the reset. */
class OffsetResetTest {

    private static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final long PRODUCER = 77;

    private final GroupFixture f = new GroupFixture();

    private CompletableFuture<OffsetReset.ResetResult> reset(MemberHandling members, long offset) {
        CompletableFuture<OffsetReset.ResetResult> result = f.coordinator.resetOffsets(
                new OffsetReset(GROUP, members, Map.of(FIRST, new OffsetReset.TargetOffset(f.image.topic("t").id(), offset))));
        f.world.run();
        return result;
    }

    private static void assertRefused(CompletableFuture<?> response, Errors error, String message) {
        assertThat(response).isCompletedExceptionally();
        Throwable cause = Errors.maybeUnwrapException(response.handle((result, e) -> e).join());
        assertThat(Errors.forException(cause)).isEqualTo(error);
        assertThat(cause).hasMessage(message);
    }

    // ---- the classic protocol

    @Test
    void classicMembersAreRemovedAndTheirLateCommitsAreRejected() {
        List<String> members = f.stable(2);
        assertThat(f.commit(members.get(0), 1, "t", 0, 5)).isEqualTo(Errors.NONE);
        assertThat(reset(MemberHandling.REJOIN, 6)).isCompletedWithValue(new OffsetReset.ResetResult(2, Map.of(FIRST, 5L)));
        for (String member : members) {
            assertThat(f.commit(member, 1, "t", 0, 5)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(f.heartbeat(member, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }
        assertThat(f.state()).isEqualTo("Empty");
        List<String> rejoined = f.stable(2);
        assertThat(f.heartbeat(rejoined.get(0), 3)).as("the Empty group in between was generation 2").isEqualTo(Errors.NONE);
        assertThat(f.commit(members.get(0), 1, "t", 0, 5)).as("a delayed commit").isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        f.restart();
        assertThat(f.committed("t", 0)).isEqualTo(6);
        assertThat(f.commit(rejoined.get(0), 3, "t", 0, 7)).isEqualTo(Errors.NONE);
    }

    @Test
    void aStaticClassicMemberRejoinsWithItsInstanceId() {
        var joined = f.join(9, joinRequest("", "A"));
        f.world.advance(2 * GroupFixture.INITIAL_DELAY_MS);
        String member = f.world.get(joined).memberId();
        f.sync(member, 1, Map.of(member, "all"));
        assertThat(f.world.get(reset(MemberHandling.REJOIN, 6)).removedMembers()).isEqualTo(1);
        assertThat(f.heartbeat(member, "A", 1)).as("any other error would be fatal for the client").isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(f.commit(9, commitRequest(member, 1, "t", 0, 5).setGroupInstanceId("A"))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        var rejoined = f.join(9, joinRequest("", "A"));
        f.world.advance(2 * GroupFixture.INITIAL_DELAY_MS);
        assertThat(f.world.get(rejoined).errorCode()).isZero();
        assertThat(f.committed("t", 0)).isEqualTo(6);
    }

    /** Covers a pending JoinGroup request and a pending SyncGroup request. */
    @Test
    void membersWaitingInARebalanceMustRejoin() {
        List<String> members = f.stable(2);
        var joining = f.join(members.get(0));
        assertThat(f.state()).isEqualTo("PreparingRebalance");
        assertThat(f.world.get(reset(MemberHandling.REJOIN, 6)).removedMembers()).isEqualTo(2);
        assertThat(joining).isCompletedWithValueMatching(response -> response.errorCode() == Errors.UNKNOWN_MEMBER_ID.code());
        String first = f.newMemberId();
        String second = f.newMemberId();
        var firstJoin = f.join(first);
        f.join(second);
        f.world.advance(2 * GroupFixture.INITIAL_DELAY_MS);
        int generation = f.world.get(firstJoin).generationId();
        String follower = firstJoin.join().leader().equals(first) ? second : first;
        var syncing = f.sync(follower, generation, Map.of());
        assertThat(f.state()).isEqualTo("CompletingRebalance");
        assertThat(f.world.get(reset(MemberHandling.REJOIN, 8)).removedMembers()).isEqualTo(2);
        assertThat(syncing).isCompletedWithValueMatching(response -> response.errorCode() == Errors.UNKNOWN_MEMBER_ID.code());
        assertThat(f.commit(f.stable(1).get(0), generation + 2, "t", 0, 9)).isEqualTo(Errors.NONE);
    }

    /** A reset that does not fit into one record batch sets no offset and removes no member. */
    @Test
    void aResetIsAtomic() {
        List<String> members = f.stable(1);
        f.log.maxBatchBytes = 100;
        assertThat(Errors.forException(Errors.maybeUnwrapException(reset(MemberHandling.REJOIN, 6).handle((result, e) -> e).join())))
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(f.heartbeat(members.get(0), 1)).isEqualTo(Errors.NONE);
        assertThat(f.committed("t", 0)).isEqualTo(-1);
    }

    // ---- the consumer protocol

    private ConsumerGroupHeartbeatResponseData consumerHeartbeat(String member, String instance, int epoch) {
        return f.world.get(f.coordinator.consumerGroupHeartbeat(version(1), new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP)
                .setMemberId(member).setInstanceId(instance).setMemberEpoch(epoch).setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of("t")).setTopicPartitions(List.of())));
    }

    /** A member rejoins with the same member id, so only the member epoch distinguishes its old commits from new ones. */
    @Test
    void consumerProtocolMembersAreRemovedAndTheirLateCommitsAreRejected() {
        for (String instance : new String[] {null, "A"}) {
            String member = "m-" + instance;
            int epoch = consumerHeartbeat(member, instance, 0).memberEpoch();
            assertThat(f.commit(9, commitRequest(member, epoch, "t", 0, 5).setGroupInstanceId(instance))).isEqualTo(Errors.NONE);
            assertThat(reset(MemberHandling.REJOIN, 6)).isCompletedWithValue(new OffsetReset.ResetResult(1, Map.of(FIRST, 5L)));
            assertThat(f.commit(9, commitRequest(member, epoch, "t", 0, 5).setGroupInstanceId(instance))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(Errors.forCode(consumerHeartbeat(member, instance, epoch).errorCode())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            int next = consumerHeartbeat(member, instance, 0).memberEpoch();
            assertThat(next).isGreaterThan(epoch);
            assertThat(f.commit(9, commitRequest(member, epoch, "t", 0, 5).setGroupInstanceId(instance))).as("a delayed commit")
                    .isEqualTo(Errors.STALE_MEMBER_EPOCH);
            f.restart();
            assertThat(f.committed("t", 0)).isEqualTo(6);
            assertThat(f.commit(9, commitRequest(member, next, "t", 0, 7).setGroupInstanceId(instance))).isEqualTo(Errors.NONE);
            consumerHeartbeat(member, instance, -1);
        }
    }

    // ---- transactions

    private Errors commitInTransaction(String member, int generation, long offset) {
        TransactionAdmission admitAll = (id, producer, epoch, partitions, add) -> CompletableFuture.completedFuture(admitted(partitions));
        return Errors.forCode(f.world.get(f.coordinator.commitOffsets(version(5), new TxnOffsetCommitRequestData().setTransactionalId("tx")
                .setGroupId(GROUP).setProducerId(PRODUCER).setProducerEpoch((short) 0).setMemberId(member).setGenerationIdOrMemberEpoch(generation)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic().setName("t").setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(0).setCommittedOffset(offset).setCommittedMetadata(""))))), admitAll))
                .topics().get(0).partitions().get(0).errorCode());
    }

    private static Map<TopicPartition, Errors> admitted(Collection<TopicPartition> partitions) {
        return Map.of(partitions.iterator().next(), Errors.NONE);
    }

    private void commitTransaction() {
        f.world.get(f.coordinator.endTransaction(0, new TransactionEnd(PRODUCER, (short) 1, 0, true, (short) 2), false));
    }

    @Test
    void aTransactionCommittedLaterDoesNotOverwriteTheReset() {
        String member = f.stable(1).get(0);
        assertThat(commitInTransaction(member, 1, 5)).isEqualTo(Errors.NONE);
        assertThat(f.world.get(reset(MemberHandling.REJOIN, 6)).removedMembers()).isEqualTo(1);
        assertThat(commitInTransaction(member, 1, 5)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        commitTransaction();
        assertThat(f.committed("t", 0)).isEqualTo(6);
        f.restart();
        assertThat(f.committed("t", 0)).isEqualTo(6);
    }

    /** A prepared XA branch must remain committable, and the transaction manager normally decides within moments. */
    @Test
    void aResetWaitsForAnInDoubtOffset() throws ExecutionException, InterruptedException, TimeoutException {
        String member = f.stable(1).get(0);
        commitInTransaction(member, 1, 5);
        f.world.get(f.coordinator.sealTransaction(0, PRODUCER, (short) 0));
        CompletableFuture<OffsetReset.ResetResult> pendingReset = reset(MemberHandling.REJOIN, 6);
        assertThat(pendingReset).isNotDone();
        assertThat(f.heartbeat(member, 1)).as("the member stays while the reset waits").isEqualTo(Errors.NONE);
        commitTransaction();
        assertThat(f.world.get(pendingReset)).isEqualTo(new OffsetReset.ResetResult(1, Map.of(FIRST, 5L)));
        assertThat(f.committed("t", 0)).isEqualTo(6);
    }

    @Test
    void aResetFailsIfTheOffsetStaysInDoubt() {
        String member = f.stable(1).get(0);
        commitInTransaction(member, 1, 5);
        f.world.get(f.coordinator.sealTransaction(0, PRODUCER, (short) 0));
        CompletableFuture<OffsetReset.ResetResult> refused = reset(MemberHandling.REJOIN, 6);
        f.world.advance(2 * PatientWrite.PATIENCE_MS);
        assertRefused(refused, Errors.UNSTABLE_OFFSET_COMMIT,
                "The offset of group g for t-0 is in doubt: it belongs to a prepared XA branch, of producer " + PRODUCER);
        assertThat(f.heartbeat(member, 1)).isEqualTo(Errors.NONE);
    }

    // ---- groups without members

    @Test
    void aResetCanCreateTheGroup() {
        assertRefused(reset(MemberHandling.REQUIRE_EMPTY, 3), Errors.GROUP_ID_NOT_FOUND, "Group g not found.");
        assertRefused(reset(MemberHandling.REJOIN, 3), Errors.GROUP_ID_NOT_FOUND, "Group g not found.");
        assertThat(reset(MemberHandling.NEW_GROUP, 3)).isCompletedWithValue(new OffsetReset.ResetResult(0, Map.of()));
        assertRefused(reset(MemberHandling.NEW_GROUP, 4), Errors.INVALID_REQUEST, "Group g already exists");
        assertThat(f.state()).isEqualTo("Empty");
        assertThat(reset(MemberHandling.REQUIRE_EMPTY, 4)).isCompletedWithValue(new OffsetReset.ResetResult(0, Map.of(FIRST, 3L)));
        f.restart();
        assertThat(f.committed("t", 0)).isEqualTo(4);
        f.stable(2);
        assertRefused(reset(MemberHandling.REQUIRE_EMPTY, 5), Errors.NON_EMPTY_GROUP,
                "Group g has 2 active members. Stop them first, or remove them as part "
                + "of the reset");
        assertThat(f.committed("t", 0)).isEqualTo(4);
    }
}
