package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.log.LogFixture.TP;
import static org.milena.broker.log.MoveFixture.A;
import static org.milena.broker.log.MoveFixture.B;
import static org.milena.broker.log.MoveFixture.C;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.SimulatedDisk.Operation;
import org.milena.testing.Seeds;

/** A crash, an I/O error or a full disk at each disk operation of a move between log directories. */
class LogMoveCrashTest {

    /** Ends the process: the broker handles no {@link Error} of its disk. */
    private static final class Crash extends Error {
    }

    private MoveFixture broker;
    private List<Object> state;

    /** Runs the check after each possible interruption of a move from A to B, and after a complete move. */
    private void atEachOperation(SimulatedDisk.Fault fault, Runnable check) {
        int point = 0;
        for (boolean isReached = true; isReached; point++) {
            broker = new MoveFixture();
            broker.fill();
            broker.logs.append("y".repeat(100)); // begins a segment with room for more
            broker.log().flush();
            state = broker.state();
            int[] countdown = {point};
            broker.disk.fault((operation, file) -> {
                if (countdown[0]-- == 0) {
                    fault.before(operation, file);
                }
            });
            broker.move(B);
            try {
                broker.finish();
            } catch (Crash expected) {
                assertThat(countdown[0]).as("no operation after the crash").isEqualTo(-1);
            } catch (OutOfMemoryError survived) {
                assertThat(survived).hasMessage("simulated"); // the scheduler logs it, and runs the next step
            }
            isReached = countdown[0] < 0;
            broker.disk.fault((operation, file) -> { });
            try {
                check.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("At operation " + point + ": " + e.getMessage(), e);
            }
        }
        assertThat(point).isGreaterThan(40);
    }

    private void atEachCrash(Consumer<SimulatedDisk> crash, Runnable check) {
        atEachOperation((operation, file) -> {
            throw new Crash();
        }, () -> {
            crash.accept(broker.disk);
            assertThat(broker.named("orders-0")).as("the logs that any release opens").hasSizeLessThan(2);
            check.run();
        });
    }

    /** If the broker serves the log, it must be complete. It then gets another record, which makes every other copy stale. */
    private void appendIfServed() {
        if (broker.logs.manager.log(TP).filter(log -> log.directory().online()).isPresent()) {
            assertThat(broker.state()).isEqualTo(state);
            broker.logs.append("later");
            broker.log().flush();
            state = broker.state();
        }
    }

    private void assertRecovers() {
        broker.start(A, B, C);
        assertThat(broker.state()).isEqualTo(state);
        broker.finish();
        assertThat(broker.state()).isEqualTo(state);
        assertThat(broker.named("orders-0")).hasSize(1);
        assertThat(List.of("-future", "-moved", "-stray")).allSatisfy(ending -> assertThat(broker.named(ending)).isEmpty());
    }

    @Test
    void aKilledProcessLosesNothing() {
        atEachCrash(SimulatedDisk::kill, this::assertRecovers);
    }

    @Test
    void aPowerFailureLosesNothing() {
        Seeds.forEach(2, 100, random -> atEachCrash(disk -> disk.powerCut(random), this::assertRecovers));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStaleCopyNeverWinsWhileEitherDirectoryIsMissing(boolean sourceFirst) {
        Random random = Seeds.random();
        atEachCrash(disk -> disk.powerCut(random), () -> {
            for (Path present : sourceFirst ? List.of(A, B) : List.of(B, A)) {
                broker.start(present, C);
                appendIfServed();
                broker.logs.close();
            }
            assertRecovers();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", "/b"})
    void aStaleCopyNeverWinsWhileEitherDirectoryIsOffline(String offline) {
        atEachCrash(SimulatedDisk::kill, () -> {
            broker.disk.fault((operation, file) -> {
                if (file.startsWith(offline)) {
                    throw new IOException("broken");
                }
            });
            broker.start(A, B, C);
            appendIfServed();
            broker.disk.kill();
            assertRecovers();
        });
    }

    @Test
    void anIoErrorLosesNothing() {
        Random random = Seeds.random();
        atEachOperation((operation, file) -> {
            throw new IOException("broken");
        }, () -> {
            appendIfServed();
            broker.disk.powerCut(random);
            assertRecovers();
        });
    }

    /** The broker shares its heap with other applications, and goes on when they have exhausted it. */
    @Test
    void anOutOfMemoryErrorLosesNothing() {
        atEachOperation((operation, file) -> {
            throw new OutOfMemoryError("simulated");
        }, () -> {
            if (broker.log().isOpen()) {
                broker.logs.abort(3, 0, 0);
                broker.logs.append("x".repeat(500)); // rolls the segment
                broker.log().flush();
                state = broker.state();
            }
            broker.finish();
            broker.disk.kill();
            assertRecovers();
        });
    }

    @Test
    void aLogStartThatWasStoredDuringTheSwapSurvivesACrash() {
        broker = new MoveFixture();
        broker.fill();
        broker.log().advanceLogStart(5);
        broker.disk.fault((operation, file) -> {
            if (operation == Operation.RENAME && file.equals(A.resolve("orders-0"))) {
                broker.log().directory().keepLogStarts(); // DeleteRecords responds after this
                throw new Crash();
            }
        });
        broker.move(B);
        assertThatThrownBy(broker::finish).isInstanceOf(Crash.class);
        broker.disk.kill();
        broker.start(A, B, C);
        assertThat(broker.log().logStartOffset()).isEqualTo(5);
    }

    @Test
    void aFullDiskTakesNoDirectoryOffline() {
        atEachOperation((operation, file) -> {
            if (operation == Operation.WRITE || operation == Operation.RENAME) {
                throw new Disk.FullException("No space left on device", null);
            }
        }, () -> {
            assertThat(broker.logs.manager.directories()).allMatch(LogDirectory::online);
            assertThat(broker.state()).isEqualTo(state);
            broker.logs.close();
            assertRecovers();
        });
    }

    @Test
    void aDecidedMoveWithoutItsTargetKeepsThePartitionOffline() {
        broker = new MoveFixture();
        broker.fill();
        broker.disk.fault((operation, file) -> {
            if (operation == Operation.RENAME && file.toString().endsWith("-future")) {
                throw new Crash();
            }
        });
        broker.move(B);
        assertThatThrownBy(broker::finish).isInstanceOf(Crash.class);
        broker.disk.kill();
        broker.start(A, C);
        assertThatThrownBy(broker.logs::log).isInstanceOf(KafkaStorageException.class).hasMessageContainingAll("was interrupted", "-moved");
    }

    /** The simulated disk never loses the rename of a directory, so the fsyncs that order them are checked here. */
    @Test
    void eachRenameIsDurableBeforeTheNext() {
        broker = new MoveFixture();
        broker.fill();
        List<String> operations = new ArrayList<>();
        broker.disk.fault((operation, file) -> operations.add(operation + " " + file.toString().replaceAll("\\.\\w{22}-", "-")));
        broker.move(B);
        broker.finish();
        assertThat(operations).containsSubsequence("SYNC_DIRECTORY /b", "RENAME /a/orders-0").containsSequence("RENAME /a/orders-0",
                "SYNC_DIRECTORY /a", "RENAME /b/orders-0-future", "SYNC_DIRECTORY /b", "RENAME /a/orders-0-moved", "SYNC_DIRECTORY /a");
    }
}
