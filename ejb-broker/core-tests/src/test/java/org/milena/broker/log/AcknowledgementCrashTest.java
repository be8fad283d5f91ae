package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.log.PowerCutBroker.T;
import static org.milena.broker.log.PowerCutBroker.TIMEOUT_MS;
import static org.milena.broker.log.PowerCutBroker.U;
import static org.milena.broker.log.PrepareCrashTest.NOTHING;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.share.state.LocalShareStateStore;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.ShareStateStore;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.group.share.state.TransactionalAck;
import org.milena.broker.log.PrepareCrashTest.Way;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchCoordinator;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;

/** A share group's acknowledgement has the fate of its XA branch, with real logs and coordinators and a power failure at each disk operation. */
class AcknowledgementCrashTest {

    private static final String GROUP = "queue";
    private static final long OFFSET = 4;

    /** A broker with a share group, and one branch on it. */
    private static final class Scene {

        final PowerCutBroker broker = new PowerCutBroker();
        final ShareKey key = new ShareKey(GROUP, broker.topicId(T), 0);
        final BranchRequest branch;

        Scene() {
            for (int memberEpoch : new int[] {0, -1}) {
                broker.call(() -> broker.groups().shareGroups().heartbeat(new RequestInfo((short) 1, "client", "/127.0.0.1"),
                        new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId("member").setMemberEpoch(memberEpoch)
                                .setSubscribedTopicNames(List.of(T.topic()))));
            }
            assertThat(open().startOffset()).isZero();
            branch = new BranchRequest("id", broker.init("id"), (short) 0, new BranchId(1, new byte[] {1}, new byte[] {2}), "crm");
            broker.flush();
        }

        BranchCoordinator branches() {
            return broker.coordinator().branches();
        }

        ShareStateStore store() {
            return new LocalShareStateStore(broker.groups().runtime(), broker.groups()::partitionFor, broker.coordinator(), partition -> { });
        }

        ShareState open() {
            return broker.call(() -> store().open(key, broker.leaderEpoch(), () -> CompletableFuture.completedFuture(0L), epoch -> 100));
        }

        /** Null if the power is off. */
        Errors acknowledge(long offset) {
            ShareState state = open();
            TransactionalAck ack = new TransactionalAck("id", branch.producerId(), (short) 0, T.topic(),
                    List.of(StateRange.available(offset, offset, 1)));
            return state == null ? null : broker.call(() -> store().acknowledge(key, broker.leaderEpoch(), state.stateEpoch(), ack)
                    .handle((done, error) -> error == null ? Errors.NONE : Errors.forException(error)));
        }

        XaAnswer prepare(long... offsets) {
            return broker.call(() -> branches().prepare(branch, content(offsets)));
        }

        Errors deleteGroup() {
            return Errors.forCode(broker.call(() -> broker.groups().deleteGroups(List.of(GROUP))).get(0).errorCode());
        }

        void restart(Random survivors) {
            broker.powerCut(survivors);
            broker.start();
        }
    }

    private static Set<BranchContent> content(long... offsets) {
        return LongStream.of(offsets).mapToObj(offset -> new BranchContent.Offset(GROUP, T, offset)).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void theAcknowledgementAndTheRecordsSentCommitTogetherOrNotAtAll(Way way) {
        long cut = 0;
        while (run(way, cut, NOTHING)) {
            run(way, cut, new Random(cut));
            cut++;
        }
        assertThat(cut).as("disk operations").isGreaterThan(10);
    }

    /** Returns whether the power failed before the branch had ended. */
    private static boolean run(Way way, long cut, Random survivors) {
        Scene scene = new Scene();
        PowerCutBroker broker = scene.broker;
        broker.cutBefore(cut);
        boolean sent = broker.send(U, "id", scene.branch.producerId(), 0, "result") && scene.acknowledge(OFFSET) == Errors.NONE;
        boolean promised = sent && switch (way) {
            case COMMIT, ROLL_BACK -> scene.prepare(OFFSET) == XaAnswer.OK && way == Way.COMMIT;
            case COMMIT_AFTER_EARLY_VOTE -> broker.call(() -> scene.branches().prepareSingleBatches(scene.branch,
                    Set.of(new BranchContent.Offset(GROUP, T, OFFSET), new BranchContent.Records(broker.topicId(U), 0, 0)))) == XaAnswer.OK;
            case ONE_PHASE -> broker.call(() -> scene.branches().commitInOnePhase(scene.branch, content(OFFSET))) == XaAnswer.OK;
        };
        if (sent && way != Way.ONE_PHASE) {
            broker.call(() -> scene.branches().decide(scene.branch, promised));
        }
        boolean wasCut = broker.wasCut();
        scene.restart(survivors);

        ShareState beforeRecovery = scene.open();
        assertThat(!promised || beforeRecovery.isPending(OFFSET) || beforeRecovery.isFinished(OFFSET)).as("locked at cut %d", cut).isTrue();
        broker.call(() -> scene.branches().recover("crm")).forEach(found ->
                assertThat(broker.call(() -> scene.branches().decide(found.request(), promised))).isEqualTo(XaAnswer.OK));
        broker.advance(TIMEOUT_MS + 30_000);

        ShareState state = scene.open();
        assertThat(state.pending()).as("pending after cut %d", cut).isEmpty();
        assertThat(state.isFinished(OFFSET)).as("acknowledged after cut %d", cut).isEqualTo(!broker.committed(U).isEmpty());
        if (promised || way != Way.ONE_PHASE) {
            assertThat(state.isFinished(OFFSET)).as("acknowledged after cut %d", cut).isEqualTo(promised);
        }
        return wasCut;
    }

    @Test
    void aPrepareThatListsALostAcknowledgementVotesRollback() {
        Scene scene = new Scene();
        assertThat(scene.acknowledge(OFFSET)).isEqualTo(Errors.NONE);
        scene.restart(NOTHING);
        assertThat(scene.acknowledge(OFFSET + 1)).as("the branch begins again").isEqualTo(Errors.NONE);
        assertThat(scene.prepare(OFFSET, OFFSET + 1)).isEqualTo(XaAnswer.ROLLED_BACK);
        assertThat(scene.open().pending()).isEmpty();
        assertThat(scene.open().finishedCount()).isZero();
    }

    @Test
    void aPreparedBranchNeitherGrowsNorExpiresAndKeepsItsGroup() {
        Scene scene = new Scene();
        scene.acknowledge(OFFSET);
        assertThat(scene.prepare(OFFSET)).isEqualTo(XaAnswer.OK);
        assertThat(scene.acknowledge(OFFSET + 1)).isEqualTo(Errors.INVALID_TXN_STATE);
        scene.restart(NOTHING);
        scene.broker.advance(2 * TIMEOUT_MS);

        assertThat(scene.acknowledge(OFFSET + 1)).isNotEqualTo(Errors.NONE);
        assertThat(scene.deleteGroup()).isEqualTo(Errors.UNSTABLE_OFFSET_COMMIT);
        assertThat(scene.open().pending()).singleElement().matches(range -> range.firstOffset() == OFFSET && range.lastOffset() == OFFSET);
        assertThat(scene.broker.call(() -> scene.branches().recover(null))).singleElement().matches(found -> found.branch().isInDoubt());

        assertThat(scene.broker.call(() -> scene.branches().completeHeuristically(scene.branch, true))).isEqualTo(XaAnswer.OK);
        assertThat(scene.open().isFinished(OFFSET)).isTrue();
        assertThat(scene.deleteGroup()).isEqualTo(Errors.NONE);
    }
}
