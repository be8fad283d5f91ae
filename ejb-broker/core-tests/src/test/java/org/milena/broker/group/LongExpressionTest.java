package org.milena.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A regular expression may take long to read, and is anybody's to choose: only who subscribes to it waits. */
class LongExpressionTest {

    private final GroupFixture f = new GroupFixture();

    private CompletableFuture<ConsumerGroupHeartbeatResponseData> join(String group, String regex) {
        return heartbeat(group, 0, regex);
    }

    private CompletableFuture<ConsumerGroupHeartbeatResponseData> heartbeat(String group, int epoch, String regex) {
        CompletableFuture<ConsumerGroupHeartbeatResponseData> answer = f.coordinator.consumerGroupHeartbeat(GroupFixture.version(1),
                new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId("m").setMemberEpoch(epoch).setRebalanceTimeoutMs(1_000).setTopicPartitions(List.of())
                        .setSubscribedTopicNames(List.of("t")).setSubscribedTopicRegex(regex));
        f.world.run();
        return answer;
    }

    @Test
    void theOthersOfItsShardDoNotWait() {
        Queue<Runnable> reading = new ArrayDeque<>();
        f.regexes = reading::add;
        CompletableFuture<ConsumerGroupHeartbeatResponseData> subscriber = join("slow", "x".repeat(32_767));
        assertThat(join("other", null).join().errorCode()).isZero();
        assertThat(subscriber).isNotDone();
        reading.remove().run();
        f.world.run();
        assertThat(subscriber.join().errorCode()).isZero();
        assertThat(join("another", "x".repeat(32_767)).join().errorCode()).as("read before").isZero();
    }

    /** Kafka's client doesn't wait for the answer to its join when it is closed. */
    @Test
    void whoLeavesMeanwhileIsNotThereAfterwards() {
        Queue<Runnable> reading = new ArrayDeque<>();
        f.regexes = reading::add;
        CompletableFuture<ConsumerGroupHeartbeatResponseData> joined = join("g", "foo.*");
        CompletableFuture<ConsumerGroupHeartbeatResponseData> left = heartbeat("g", -1, null);
        reading.remove().run();
        f.world.run();
        assertThat(joined.join().errorCode()).isZero();
        assertThat(left.join().errorCode()).isZero();
        var described = f.coordinator.consumerGroupDescribe(List.of("g"));
        f.world.run();
        assertThat(described.join().get(0).members()).isEmpty();
    }

    /** It ended in a StackOverflowError, and its client got no answer at all. */
    @Test
    void oneThatIsNestedTooDeeplyIsRefused() {
        ConsumerGroupHeartbeatResponseData answer = join("nested", "(".repeat(16_000) + ")".repeat(16_000)).join();
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
        assertThat(answer.errorMessage()).isEqualTo("SubscribedTopicRegex is not a valid regular expression: it is nested too deeply.");
    }
}
