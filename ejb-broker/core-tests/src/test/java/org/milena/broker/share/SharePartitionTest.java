package org.milena.broker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.ManualStateStore.Write;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.ManualTime;
import org.milena.testing.Wait;

/** A share-partition on a real log, with a clock and a coordinator that the test controls. */
class SharePartitionTest {

    private final ManualTime time = new ManualTime();
    private final ManualStateStore store = new ManualStateStore();
    private final Deque<Write> writes = store.writes;
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private EmbeddedBroker embedded;
    private Partition partition;
    private SharePartitions partitions;

    @BeforeEach
    void start(@TempDir Path dir) {
        embedded = EmbeddedBroker.start(dir);
        Broker broker = embedded.broker();
        broker.topics().autoCreate(List.of("t")).join();
        partition = Wait.forValue("the partition is led", () -> broker.replicas().led("t", 0), led -> led != null);
        for (int i = 0; i < 10; i++) {
            partition.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, 1, e -> { });
        }
        Wait.until("the records are committed", () -> partition.highWatermark() == 10);
        partitions = new SharePartitions(new ShareEnvironment(store, null, null, broker.config(), broker.metadata()::image, () -> caughtUp, time,
                time, new TestGate()));
    }

    @AfterEach
    void stop() {
        partitions.close();
        embedded.close();
    }

    private SharePartition open() {
        caughtUp.complete(null);
        return partitions.open("g", partition);
    }

    private static int acquire(SharePartition share, int maxRecords) {
        Acquisition acquisition = new Acquisition(new Fetcher("a", null, null), maxRecords, true);
        AcquiredBatches batches = share.read(acquisition, 1 << 20, true);
        if (batches != null) {
            batches.release();
        }
        return acquisition.count();
    }

    private static CompletableFuture<Void> accept(SharePartition share, long offset) {
        return share.acknowledge("a", List.of(new Acknowledgement(offset, offset, Acknowledgement.Type.ACCEPT)));
    }

    @Test
    void acknowledgementsCompleteWhenDurableAndShareTheNextWrite() {
        SharePartition share = open();
        acquire(share, 10);
        CompletableFuture<Void> first = accept(share, 0);
        List<CompletableFuture<Void>> later = List.of(accept(share, 1), accept(share, 5), accept(share, 0));
        assertThat(writes).hasSize(1);
        assertThat(first).isNotDone();

        writes.poll().result().complete(null);
        assertThat(first).isCompleted();
        assertThat(later).noneMatch(CompletableFuture::isDone);
        assertThat(writes).singleElement().extracting(Write::startOffset, Write::changes).containsExactly(2L, List.of(StateRange.finished(5, 5)));
        writes.poll().result().complete(null);
        later.forEach(each -> assertThat(each).isCompleted());
    }

    @Test
    void withoutTheMetadataDatabaseOnlyAJmsGroupThatMayLackItsDeadLetterTopicGetsNoRecords() throws Exception {
        ShareGroupOperations shares = embedded.broker().operations().shareGroups();
        Caller caller = new Caller("anna", Caller.Origin.APPLICATION, null);
        shares.alterSettings(caller, "t", Map.of(JmsKeys.QUEUE_TOPIC_ID, partition.topicId().toString())).toCompletableFuture().get();
        Wait.until("the group is a JMS queue", () -> partitions.configOf("t").isJms());
        caughtUp.completeExceptionally(new IllegalStateException("The database is down"));

        CompletableFuture<Boolean> queue = partitions.configOf("t").awaitCurrent();
        time.advance(StateLoader.CATCH_UP_WAIT_MS);
        assertThat(queue).isCompletedWithValue(false);
        assertThat(partitions.configOf("g").awaitCurrent()).isCompletedWithValue(true);
    }

    @Test
    void aFailedWriteIsRepeatedAndNothingIsDeliveredMeanwhile() {
        SharePartition share = open();
        acquire(share, 5);
        CompletableFuture<Void> accepted = accept(share, 3);
        writes.poll().result().completeExceptionally(Errors.NOT_COORDINATOR.exception());
        assertThat(acquire(share, 1)).isZero();

        time.advance(21_000);
        assertThatThrownBy(accepted::join).hasCauseInstanceOf(TimeoutException.class);
        assertThat(writes).singleElement().extracting(Write::changes).isEqualTo(List.of(StateRange.finished(3, 3)));
        writes.poll().result().complete(null);
        assertThat(acquire(share, 1)).isEqualTo(1);
    }

    @Test
    void aFencedWriteDropsTheLocks() {
        SharePartition share = open();
        acquire(share, 5);
        CompletableFuture<Void> accepted = accept(share, 0);
        writes.poll().result().completeExceptionally(Errors.FENCED_STATE_EPOCH.exception());
        assertThatThrownBy(accepted::join).hasCauseInstanceOf(InvalidRecordStateException.class);

        share = open();
        assertThat(acquire(share, 20)).isEqualTo(10);
        accepted = accept(share, 0);
        writes.poll().result().completeExceptionally(Errors.FENCED_LEADER_EPOCH.exception());
        assertThatThrownBy(accepted::join).hasCauseInstanceOf(NotLeaderOrFollowerException.class);
        assertThat(partitions.statistics()).isEmpty();
    }

    @Test
    void oneInWhichARecordWaitsStaysLoaded() {
        store.stored = new ShareState(1, 0, 0, List.of(StateRange.waiting(0, 0, 1, StateRange.NEVER)), List.of());
        SharePartition share = open();
        for (int second = 0; second < 310; second++) {
            time.advance(1_000);
            store.completeWrites();
        }
        assertThat(share.isClosed()).isFalse();
        assertThat(partitions.statistics()).singleElement().matches(statistics -> statistics.waiting().withoutValidTime() == 1);
    }

    @Test
    void waitingFetchesAreWokenInTurnWhenLocksExpire() {
        SharePartition share = open();
        acquire(share, 10);
        List<String> woken = new ArrayList<>();
        Runnable first = () -> woken.add("first");
        assertThat(share.hasRecordsOrWait(new Fetcher("b", null, null), first)).isFalse();
        assertThat(share.hasRecordsOrWait(new Fetcher("c", null, null), () -> woken.add("second"))).isFalse();
        time.advance(29_999);
        assertThat(woken).isEmpty();
        time.advance(1);
        assertThat(woken).containsExactly("first");
        share.stopWaiting(first);
        assertThat(woken).containsExactly("first", "second");
    }

    @Test
    void theFirstStartOffsetWaitsForCurrentMetadataAndIsStoredAtOnce() {
        store.stored = ShareState.UNINITIALIZED;
        partitions.open("g", partition);
        time.advance(10_000);
        assertThat(store.stored.isInitialized()).isFalse();
        caughtUp.complete(null);
        assertThat(store.stored.startOffset()).isEqualTo(10);
    }

    @Test
    void onlyTheStateOfAJmsGroupWithoutConfigsWaitsForCurrentMetadata() {
        SharePartition ordinary = partitions.open("g", partition);
        SharePartition subscription = partitions.open("news:jms-durable", partition);
        time.advance(3_000);
        assertThat(ordinary.statistics()).isPresent();
        assertThat(subscription.statistics()).isEmpty();
        caughtUp.complete(null);
        assertThat(subscription.statistics()).isPresent();
    }

    @Test
    void anUnusedSharePartitionIsUnloaded() {
        SharePartition share = open();
        for (int second = 0; second < 310; second++) {
            time.advance(1_000);
            while (!writes.isEmpty()) {
                assertThat(writes.peek().changes()).isEmpty();
                writes.poll().result().complete(null);
            }
        }
        assertThat(share.isClosed()).isTrue();
        assertThat(partitions.statistics()).isEmpty();
    }
}
