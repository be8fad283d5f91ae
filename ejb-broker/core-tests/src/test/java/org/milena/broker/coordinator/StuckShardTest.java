package org.milena.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.time.BrokerClock;

/** Whatever goes wrong once, a coordinator goes on. */
class StuckShardTest {

    private record Note(String text) implements CoordinatorRecord {
        @Override
        public byte[] encodeKey() {
            return text.getBytes();
        }

        @Override
        public byte[] encodeValue() {
            return text.getBytes();
        }

        @Override
        public Object scope() {
            return text;
        }
    }

    private static final class Shard implements CoordinatorShard {
        @Override
        public void replay(CoordinatorRecord record) {
        }

        @Override
        public void replay(CoordinatorRecord record, long producerId) {
        }

        @Override
        public void load(Record record, long producerId) {
        }

        @Override
        public void endTransaction(long producerId, boolean commit) {
        }

        @Override
        public void loaded() {
        }

        @Override
        public void unloaded(ApiException error) {
        }
    }

    private static final class Log implements CoordinatorLog {

        private boolean full;
        private Exception damage;
        private int maxBatchBytes = 1 << 20;
        private final List<String> appended = new ArrayList<>();

        @Override
        public void append(int partition, int leaderEpoch, ByteBuffer batches, AppendCallback callback) {
            if (full) {
                callback.completed(-1, new NotEnoughReplicasException("The disk is almost full"));
                return;
            }
            MemoryRecords.readableRecords(batches).records().forEach(record -> appended.add(Utils.utf8(record.value())));
            callback.completed(0, null);
        }

        @Override
        public void append(int partition, int leaderEpoch, ByteBuffer batches, TransactionGuard guard, AppendCallback callback) {
            append(partition, leaderEpoch, batches, callback);
        }

        @Override
        public void checkTransaction(int partition, long producerId, short producerEpoch, TransactionGuard guard) {
        }

        @Override
        public void endTransaction(int partition, int leaderEpoch, TransactionEnd end, AppendCallback callback) {
            appended.add("end of " + end.producerId());
            callback.completed(0, null);
        }

        @Override
        public void load(int partition, int leaderEpoch, Consumer<ByteBuffer> batches, Consumer<Throwable> done) {
            done.accept(damage);
        }

        @Override
        public boolean confirms(int partition, int leaderEpoch) {
            return true;
        }

        @Override
        public int maxBatchBytes() {
            return maxBatchBytes;
        }
    }

    @Test
    void anErrorInATaskDoesNotEndTheNext() {
        List<String> done = new ArrayList<>();
        SerialExecutor executor = new SerialExecutor(Runnable::run);
        executor.execute(() -> {
            executor.execute(() -> done.add("next"));
            throw new StackOverflowError();
        });
        executor.execute(() -> done.add("after"));
        assertThat(done).containsExactly("next", "after");
    }

    @Test
    void tasksThatFoundNoThreadRunWithTheNext() {
        List<String> done = new ArrayList<>();
        boolean[] exhausted = {true};
        SerialExecutor executor = new SerialExecutor(task -> {
            if (exhausted[0]) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        });
        executor.execute(() -> done.add("first"));
        exhausted[0] = false;
        executor.execute(() -> done.add("second"));
        assertThat(done).containsExactly("first", "second");
    }

    private final Log log = new Log();
    /** Of the shard that was made last. */
    private ShardTimer shardTimer;

    private CoordinatorRuntime<Shard> runtime(List<Runnable> timers, Supplier<CompressionType> compression) {
        CoordinatorRuntime<Shard> runtime = new CoordinatorRuntime<>(log, Runnable::run, (delay, action) -> {
            timers.add(action);
            return () -> timers.remove(action);
        }, BrokerClock.SYSTEM, new CoordinatorRuntime.Settings("__t", () -> 5_000, compression), (partition, leaderEpoch, timer) -> {
            shardTimer = timer;
            return new Shard();
        });
        runtime.elected(0, 3);
        return runtime;
    }

    private static CompletableFuture<String> write(CoordinatorRuntime<Shard> runtime, String text) {
        return runtime.write(0, null, s -> Result.of(text, List.of(new Note(text))));
    }

    @Test
    void anErrorBehindACommitDoesNotStopWhatComesNext() {
        List<Runnable> timers = new ArrayList<>();
        CoordinatorRuntime<Shard> runtime = runtime(timers, () -> CompressionType.NONE);
        runtime.write(0, null, s -> Result.of("a", List.of(new Note("a"))).whenCommitted(() -> {
            throw new OutOfMemoryError("Java heap space");
        }));
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(write(runtime, "b")).isCompletedWithValue("b");
    }

    @Test
    void aTopicThatIsMadeAgainIsCoordinatedFromItsFirstEpoch() {
        CoordinatorRuntime<Shard> runtime = runtime(new ArrayList<>(), () -> CompressionType.NONE);
        runtime.resigned(0, -1);
        assertThat(runtime.partitions()).isEmpty();
        runtime.elected(0, 0);
        assertThat(write(runtime, "a")).isCompletedWithValue("a");
        assertThat(runtime.partitions()).containsExactly(0);
    }

    private static TransactionEnd end(long producerId) {
        return new TransactionEnd(producerId, (short) 0, 0, true, (short) 0);
    }

    /** What was voted on is committed, whatever the disk has no room for (rules 14). */
    @Test
    void transactionsEndWhileRecordsAreRefused() {
        List<Runnable> timers = new ArrayList<>();
        CoordinatorRuntime<Shard> runtime = runtime(timers, () -> CompressionType.NONE);
        log.full = true;
        CompletableFuture<String> refused = write(runtime, "a");
        CompletableFuture<String> ofSeven = runtime.writeTransactional(0, null, new Producer(7, (short) 0, null), s -> Result.of("b", List.of(new Note("b"))));
        assertThat(runtime.endTransaction(0, end(8), false)).isCompleted();
        CompletableFuture<Void> later = runtime.endTransaction(0, end(7), false);
        assertThat(runtime.endTransaction(0, end(9), false)).isCompleted();
        assertThat(refused).isNotDone();
        assertThat(later).as("behind its own records").isNotDone();
        log.full = false;
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(refused).isCompleted();
        assertThat(ofSeven).isCompleted();
        assertThat(later).isCompleted();
        assertThat(log.appended).containsExactly("end of 8", "end of 9", "a", "b", "end of 7");
    }

    /** Clients look elsewhere, and ListGroups does without it, as with Kafka. */
    @Test
    void whoseLogCannotBeReadDoesNotCoordinateUntilItCan() {
        List<Runnable> timers = new ArrayList<>();
        log.damage = new IllegalStateException("unknown version");
        CoordinatorRuntime<Shard> runtime = runtime(timers, () -> CompressionType.NONE);
        assertThat(write(runtime, "a")).isCompletedExceptionally().failsWithin(Duration.ZERO).withThrowableThat()
                .withCauseInstanceOf(NotCoordinatorException.class).withMessageContaining("could not be loaded");
        log.damage = null;
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(write(runtime, "b")).isCompletedWithValue("b");
    }

    @Test
    void whatIsDueAndTooLargeIsTriedAgain() {
        List<Runnable> timers = new ArrayList<>();
        runtime(timers, () -> CompressionType.NONE);
        log.maxBatchBytes = 10;
        shardTimer.schedule("k", 0, () -> Result.of(null, List.of(new Note("expired"))));
        timers.remove(0).run();
        assertThat(log.appended).isEmpty();
        assertThat(shardTimer.isScheduled("k")).isTrue();
        log.maxBatchBytes = 1 << 20;
        shardTimer.schedule("k", 0, () -> Result.of(null, List.of(new Note("expired"))));
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(log.appended).containsExactly("expired");
    }

    @Test
    void aBatchThatCannotBeBuiltFailsItsAnswersAndNotThoseThatCome() {
        boolean[] broken = {true};
        List<Runnable> timers = new ArrayList<>();
        CoordinatorRuntime<Shard> runtime = runtime(timers, () -> {
            if (broken[0]) {
                throw new OutOfMemoryError("Java heap space");
            }
            return CompressionType.NONE;
        });
        CompletableFuture<String> first = runtime.write(0, null, s -> Result.of("a", List.of(new Note("a"))));
        assertThat(first).isCompletedExceptionally();
        broken[0] = false;
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(write(runtime, "b")).isCompletedWithValue("b");
    }
}
