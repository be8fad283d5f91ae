package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.group.streams.Topologies;
import org.milena.testing.Wait;

/** The configs of Streams groups take effect. Group {@code own} overrides a config, and group {@code plain} uses the broker's. */
class StreamsKeysActTest {

    @TempDir
    private Path dir;
    @AutoClose
    private LiveBroker broker;
    private String topic;

    /** Unless the configs say otherwise, no assignment is delayed and no session expires. */
    private void start(String... configs) throws Exception {
        broker = LiveBroker.start(dir, Stream.concat(Stream.of("offsets.topic.num.partitions", "1", "group.streams.initial.rebalance.delay.ms", "0",
                "group.streams.assignment.interval.ms", "0", "group.streams.session.timeout.ms", "600000"), Stream.of(configs))
                .toArray(String[]::new));
        topic = broker.topic(Map.of());
        Wait.until("the coordinator", () -> {
            broker.call(ApiKeys.FIND_COORDINATOR, 4, new FindCoordinatorRequestData().setCoordinatorKeys(List.of("plain")));
            return describe("plain").errorCode() == Errors.GROUP_ID_NOT_FOUND.code();
        });
    }

    @Test
    @Proves({"group.streams.heartbeat.interval.ms", "streams.heartbeat.interval.ms", "group.streams.max.size",
        "group.streams.rack.aware.assignment.tags", "streams.rack.aware.assignment.tags", "group.streams.initial.rebalance.delay.ms",
        "streams.initial.rebalance.delay.ms"})
    void theHeartbeatIntervalTheSizeTheTagsAndTheInitialDelay() throws Exception {
        start("group.streams.heartbeat.interval.ms", "6000", "group.streams.max.size", "1", "group.streams.rack.aware.assignment.tags", "zone",
                "group.streams.initial.rebalance.delay.ms", "600000");
        broker.alter(Type.GROUP, "own", "streams.heartbeat.interval.ms", "7000");
        broker.alter(Type.GROUP, "own", "streams.rack.aware.assignment.tags", "rack, row");
        broker.alter(Type.GROUP, "own", "streams.initial.rebalance.delay.ms", "0");

        assertThat(join("plain", "a").heartbeatIntervalMs()).isEqualTo(6_000);
        assertThat(join("own", "a").heartbeatIntervalMs()).isEqualTo(7_000);
        assertThat(statuses(join("plain", "a"))).contains("assignment: zone", "initial rebalance delay");
        assertThat(statuses(join("own", "a"))).contains("assignment: rack, row").doesNotContain("delay");
        assertThat(join("own", "b").errorCode()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED.code());
    }

    @Test
    @Proves({"group.streams.assignment.interval.ms", "streams.assignment.interval.ms"})
    void theAssignmentInterval() throws Exception {
        start("group.streams.assignment.interval.ms", "600000");
        broker.alter(Type.GROUP, "own", "streams.assignment.interval.ms", "0");
        join("plain", "a");
        join("own", "a");

        assertThat(statuses(join("plain", "b"))).contains("assignment interval");
        assertThat(statuses(join("own", "b"))).doesNotContain("assignment interval");
    }

    @Test
    @Proves({"group.streams.num.standby.replicas", "streams.num.standby.replicas"})
    void theStandbyReplicas() throws Exception {
        start("group.streams.num.standby.replicas", "1");
        broker.alter(Type.GROUP, "own", "streams.num.standby.replicas", "0");
        Wait.until("the changelog", () -> join("plain", "a").status().isEmpty());
        join("own", "a");

        assertThat(join("plain", "b").standbyTasks()).hasSize(1);
        assertThat(join("own", "b").standbyTasks()).isEmpty();
    }

    @Test
    @Proves({"group.streams.session.timeout.ms", "streams.session.timeout.ms"})
    void theSessionTimeout() throws Exception {
        start("group.streams.session.timeout.ms", "50", "group.streams.max.session.timeout.ms", "600000");
        broker.alter(Type.GROUP, "own", "streams.session.timeout.ms", "600000");
        join("own", "a");
        join("plain", "a");

        Wait.until("the session expires", () -> describe("plain").groupState().equals("Empty"));
        assertThat(describe("own").members()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"session.timeout.ms, min.session.timeout.ms, 20000, -1", "session.timeout.ms, max.session.timeout.ms, 90000, 1",
        "heartbeat.interval.ms, min.heartbeat.interval.ms, 100, -1", "heartbeat.interval.ms, max.heartbeat.interval.ms, 20000, 1",
        "assignment.interval.ms, min.assignment.interval.ms, 100, -1", "assignment.interval.ms, max.assignment.interval.ms, 20000, 1",
        "num.standby.replicas, max.standby.replicas, 5, 1"})
    @Proves({"group.streams.min.session.timeout.ms", "group.streams.max.session.timeout.ms", "group.streams.min.heartbeat.interval.ms",
        "group.streams.max.heartbeat.interval.ms", "group.streams.min.assignment.interval.ms", "group.streams.max.assignment.interval.ms",
        "group.streams.max.standby.replicas"})
    void theBrokerBoundsAGroupsValue(String key, String boundKey, int bound, int step) {
        BrokerConfig config = BrokerConfig.of(Map.of("group.streams." + boundKey, String.valueOf(bound)));

        ConfigValidation.group(Map.of("streams." + key, String.valueOf(bound)), config);
        assertThatThrownBy(() -> ConfigValidation.group(Map.of("streams." + key, String.valueOf(bound + step)), config))
                .isInstanceOf(InvalidConfigurationException.class).hasMessageEndingWith(boundKey + ", which is " + bound);
    }

    @Test
    void keysThatEarlierReleasesIgnoredAreReported() {
        assertThat(StreamsKeys.upgradeWarning(BrokerConfig.of(Map.of("group.streams.heartbeat.interval.ms", "10", "group.streams.assignors", "x"))))
                .hasValueSatisfying(warning -> assertThat(warning).contains("group.streams.heartbeat.interval.ms").doesNotContain("assignors"));
        assertThat(StreamsKeys.upgradeWarning(BrokerConfig.of(Map.of()))).isEmpty();
    }

    private StreamsGroupHeartbeatResponseData join(String group, String member) throws IOException {
        return (StreamsGroupHeartbeatResponseData) broker.call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1,
                Topologies.join(group, member, Topologies.counting(topic)));
    }

    private static String statuses(StreamsGroupHeartbeatResponseData response) {
        return response.status().stream().map(Status::statusDetail).toList().toString();
    }

    private DescribedGroup describe(String group) throws IOException {
        return ((StreamsGroupDescribeResponseData) broker.call(ApiKeys.STREAMS_GROUP_DESCRIBE, 1,
                new StreamsGroupDescribeRequestData().setGroupIds(List.of(group)))).groups().get(0);
    }
}
