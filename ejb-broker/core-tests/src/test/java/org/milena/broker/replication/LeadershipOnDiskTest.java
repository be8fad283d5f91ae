package org.milena.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.testing.ManualTime;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/** What a partition and its log tell each other. */
class LeadershipOnDiskTest {

    private static final TopicPartition TP = new TopicPartition("orders", 0);
    private static final Uuid ID = new Uuid(1, 2);
    @TempDir
    private Path dir;
    private FileLogManager logs;
    private ReplicaManager replicas;

    @BeforeEach
    void open() {
        DirectoryExecutor sameThread = new DirectoryExecutor() {
            @Override
            public boolean inContext() {
                return true;
            }

            @Override
            public Executor forPartition(TopicPartition partition) {
                return Runnable::run;
            }
        };
        logs = FileLogManager.open(new LogManagerOptions(List.of(dir), 1, new NioDisk(), BrokerClock.SYSTEM, path -> sameThread, Runnable::run, 100,
                86_400_000, config(Long.MAX_VALUE)));
        replicas = new ReplicaManager(logs, AppendGate.OPEN, () -> MetadataImages.empty("cluster"));
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private static LogConfig config(long flushMessages) {
        return LogConfigs.of(BrokerConfig.of(Map.of()), Map.of("flush.messages", Long.toString(flushMessages)), false);
    }

    private static void append(Partition partition) {
        partition.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord("value".getBytes())).buffer(), AppendOrigin.CLIENT, 1, error -> { });
    }

    @Test
    void whereRecordsMustBeOnDiskThoseThatACrashLeftUnsyncedAreBeforeAnybodyReadsThem() {
        append(Leaders.lead(replicas, TP, ID, 0, config(Long.MAX_VALUE)));
        assertThat(logs.log(TP).orElseThrow().recoveryPoint()).isZero();
        Partition again = Leaders.lead(replicas, TP, ID, 1, config(1));
        assertThat(again.highWatermark()).isEqualTo(1);
        assertThat(again.log().recoveryPoint()).isEqualTo(1);
    }

    /** Notes the outcome of a durable append, and the recovery point at that moment. */
    private static final class DurableAppend implements Partition.CommitListener {
        private final Partition partition;
        private final CompletableFuture<Long> recoveryPoint = new CompletableFuture<>();

        private DurableAppend(Partition partition) {
            this.partition = partition;
        }

        private static DurableAppend to(Partition partition) {
            DurableAppend append = new DurableAppend(partition);
            partition.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, append);
            return append;
        }

        @Override
        public boolean isDurable() {
            return true;
        }

        @Override
        public void committed(Throwable error) {
            if (error == null) {
                recoveryPoint.complete(partition.log().recoveryPoint());
            } else {
                recoveryPoint.completeExceptionally(error);
            }
        }
    }

    @Test
    void aDurableAppendIsFlushedOnlyIfTheIsrShrinksToTheLeader() {
        Partition alone = Leaders.lead(replicas, TP, ID, 0, config(Long.MAX_VALUE));
        List<Integer> both = List.of(-1, 2);
        LeaderLease neverExpires = new LeaderLease(new ManualTime());
        LeaderContext context = new LeaderContext(-1, BrokerClock.SYSTEM, change -> { }, () -> Integer.MAX_VALUE,
                (broker, topicId, index, leaderEpoch, end) -> CompletableFuture.completedFuture(null), neverExpires, ReplicationQuota.NONE,
                () -> true);
        Partition partition = new Partition(ID, alone.log(), new PartitionImage(0, -1, 1, both, both), AppendGate.OPEN, alone.counters(),
                context, new CommitHold());
        DurableAppend replicated = DurableAppend.to(partition);
        partition.reported(new Follower(2, 1), 0, 1);
        assertThat(replicated.recoveryPoint).isCompletedWithValue(0L);

        DurableAppend late = DurableAppend.to(partition);
        partition.expireCommit(late);
        assertThatThrownBy(() -> late.recoveryPoint.getNow(null)).hasCauseInstanceOf(TimeoutException.class);

        DurableAppend waiting = DurableAppend.to(partition);
        partition.update(new PartitionImage(0, -1, 1, both, List.of(-1), 1));
        DurableAppend afterShrink = DurableAppend.to(partition);
        assertThat(waiting.recoveryPoint).isNotDone();
        assertThat(afterShrink.recoveryPoint).isNotDone();
        new Thread(logs.flushers().get(0)).start();
        Wait.until("both appends are acknowledged", () -> waiting.recoveryPoint.isDone() && afterShrink.recoveryPoint.isDone());
        assertThat(waiting.recoveryPoint).isCompletedWithValue(4L);
        assertThat(afterShrink.recoveryPoint).isCompletedWithValue(4L);
    }

    @Test
    void recordsThatWaitForTheDiskAreNotCommittedAndCannotBeDeleted() {
        Partition partition = Leaders.lead(replicas, TP, ID, 0, config(1));
        append(partition);
        assertThat(partition.log().logEndOffset()).isEqualTo(1);
        assertThat(partition.log().highWatermark()).isZero();
        assertThatThrownBy(() -> partition.log().advanceLogStart(1)).isInstanceOf(OffsetOutOfRangeException.class);
        Thread flusher = new Thread(logs.flushers().get(0));
        flusher.start();
        Wait.until("the high watermark advances", () -> partition.log().highWatermark() != 0);
        assertThat(partition.log().highWatermark()).isEqualTo(1);
        partition.log().advanceLogStart(1);
    }
}
