package org.milena.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.SimLog.Fate;
import org.milena.broker.group.record.Tasks;
import org.milena.testing.Seeds;

/**
 * Threads of several processes join, leave, restart and apply their assignments late, while responses are lost, appends fail and the coordinator
 * changes. No task may ever run twice, or in two threads of one process, and the group must become stable once the faults end.
 */
class StreamsGroupSimulationTest {

    private static final int PARTITIONS = 6;

    /** A stream thread. Like Kafka's client, it reports its tasks after they have changed and after a failed heartbeat. */
    private static final class StreamThread {
        private final String processId;
        /** Null unless it is a static member. */
        private final String instanceId;
        private String memberId;
        private int epoch;
        private Tasks running = Tasks.NONE;
        private Tasks received = Tasks.NONE;
        private boolean mustReport;

        StreamThread(String processId, String instanceId, String memberId) {
            this.processId = processId;
            this.instanceId = instanceId;
            this.memberId = memberId;
        }

        /** Starts new tasks before it reports, and closes revoked ones late. {@link StreamsMembershipTest} covers the race of decision 78. */
        void heartbeat(StreamsFixture f, boolean responseIsLost) {
            if (!received.minus(running).isEmpty()) {
                apply();
            }
            StreamsGroupHeartbeatResponseData response = f.send((epoch == 0 ? StreamsFixture.join(memberId).setProcessId(processId)
                    : StreamsFixture.heartbeat(memberId, epoch, mustReport ? running : null)).setInstanceId(instanceId));
            Errors error = Errors.forCode(response.errorCode());
            assertThat(error).isNotIn(Errors.UNKNOWN_SERVER_ERROR, Errors.INVALID_REQUEST, Errors.GROUP_ID_NOT_FOUND);
            mustReport = responseIsLost || error != Errors.NONE;
            if (error == Errors.FENCED_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID) {
                stop();
            } else if (!mustReport) {
                epoch = response.memberEpoch();
                received = Objects.requireNonNullElse(StreamsFixture.tasks(response), received);
            }
        }

        void apply() {
            mustReport |= !running.equals(received);
            running = received;
        }

        void stop() {
            epoch = 0;
            running = Tasks.NONE;
            received = Tasks.NONE;
        }

        void restart(StreamsFixture f, String nextMemberId) {
            stop();
            f.send(StreamsFixture.heartbeat(memberId, instanceId == null ? -1 : -2, null).setInstanceId(instanceId));
            memberId = nextMemberId;
        }
    }

    @Test
    void tasksHaveOneOwnerAndOneRolePerProcess() {
        Seeds.forEach(40, 5_000, StreamsGroupSimulationTest::run);
    }

    private static void run(Random random) {
        StreamsFixture f = new StreamsFixture(PARTITIONS);
        List<StreamThread> threads = IntStream.range(0, 3 + random.nextInt(4))
                .mapToObj(index -> new StreamThread("p" + index % 3, random.nextBoolean() ? "i" + index : null, "m" + index)).toList();
        for (int step = 0; step < 300; step++) {
            StreamThread thread = threads.get(random.nextInt(threads.size()));
            switch (random.nextInt(20)) {
                case 0 -> thread.restart(f, "restarted" + step);
                case 1 -> f.failOver();
                case 2 -> setStandbys(f, random.nextInt(3));
                case 3 -> {
                    f.groups.log.setFate(random.nextBoolean() ? Fate.FAIL : Fate.COMMIT_BUT_REPORT_FAILURE);
                    thread.heartbeat(f, false);
                    f.groups.log.setFate(Fate.COMMIT);
                    f.failOver();
                }
                case 4, 5, 6, 7, 8 -> thread.apply();
                default -> thread.heartbeat(f, random.nextInt(5) == 0);
            }
            check(threads);
        }
        setStandbys(f, 1);
        for (int second = 0; second < 60; second++) {
            for (StreamThread thread : threads) {
                thread.heartbeat(f, false);
                thread.apply();
                check(threads);
            }
            f.groups.world.advance(1_000);
        }
        assertThat(f.describe().groupState()).isEqualTo("Stable");
        assertThat(threads.stream().flatMap(thread -> thread.running.active().stream())).hasSize(PARTITIONS);
        assertThat(threads.stream().flatMap(thread -> thread.running.standby().stream())).hasSize(PARTITIONS);
    }

    private static void setStandbys(StreamsFixture f, int replicas) {
        f.setMetadata(Map.of("t", PARTITIONS, "t-log", PARTITIONS), Map.of("streams.num.standby.replicas", String.valueOf(replicas)));
    }

    private static void check(List<StreamThread> threads) {
        assertThat(threads.stream().flatMap(thread -> thread.running.active().stream())).doesNotHaveDuplicates();
        assertThat(threads.stream().flatMap(thread -> thread.running.all().map(task -> task + " in " + thread.processId))).doesNotHaveDuplicates();
    }
}
