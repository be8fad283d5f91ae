package org.milena.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.group.streams.Topologies.internal;
import static org.milena.broker.group.streams.Topologies.reading;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.StreamsInvalidTopologyException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.share.ShareGroupFixture;

/** Partition counts, and the topologies that are refused. Topics {@code two} and {@code five} have that many partitions. */
class TopologyResolverTest {

    private static final List<Short> FIRST = List.of((short) 0);
    private static final List<CopartitionGroup> JOIN = List.of(new CopartitionGroup().setSourceTopics(FIRST).setRepartitionSourceTopics(FIRST));

    @Test
    void theWidestInputDecidesThroughAChainOfRepartitionTopics() {
        ResolvedTopology resolved = resolve(reading("0").setRepartitionSourceTopics(internal("second")).setStateChangelogTopics(internal("log")),
                reading("1").setRepartitionSourceTopics(internal("first")).setRepartitionSinkTopics(List.of("second")),
                reading("2", "two", "five").setRepartitionSinkTopics(List.of("first")));

        assertThat(resolved.partitionCounts()).isEqualTo(Map.of("first", 5, "second", 5, "log", 5));
        assertThat(resolved.taskCounts()).isEqualTo(Map.of("0", 5, "1", 5, "2", 5));
    }

    @Test
    void theCycleOfAForeignKeyJoinIsCopartitionedWithEachSide() {
        ResolvedTopology resolved = resolve(
                reading("0", "two").setRepartitionSinkTopics(List.of("request")).setRepartitionSourceTopics(internal("response"))
                        .setCopartitionGroups(JOIN),
                reading("1", "five").setRepartitionSinkTopics(List.of("response")).setRepartitionSourceTopics(internal("request"))
                        .setCopartitionGroups(JOIN));

        assertThat(resolved.partitionCounts()).isEqualTo(Map.of("request", 5, "response", 2));
    }

    @Test
    void aSourceTopicThatServesAsAChangelogIsNotCreated() {
        assertThat(resolve(reading("0", "two", "five").setStateChangelogTopics(internal("two"))).isReady()).isTrue();
    }

    @Test
    void topicsThatCannotBeCopartitionedAreAStatus() {
        List<TopicInfo> fixed = List.of(new TopicInfo().setName("fixed").setPartitions(3));
        ResolvedTopology resolved = resolve(reading("0", "two").setRepartitionSourceTopics(fixed).setCopartitionGroups(JOIN));

        assertThat(resolved.problem().statusDetail()).contains("[3] of repartition topic [fixed]", "[2] of the source topic");
        assertThat(resolved.missingTopics()).isEmpty();
    }

    @Test
    void tooManyTasksAreAStatusAndCreateNoTopic() {
        ResolvedTopology resolved = resolve(reading("0").setRepartitionSourceTopics(List.of(new TopicInfo().setName("wide")
                .setPartitions(Integer.MAX_VALUE))), reading("1", "two"));

        assertThat(resolved.problem().statusDetail()).contains("2147483649 tasks");
        assertThat(resolved.missingTopics()).isEmpty();
    }

    @Test
    void standbysCountAgainstTheLimitOfTasks() {
        Subtopology wide = reading("0").setRepartitionSourceTopics(List.of(new TopicInfo().setName("wide").setPartitions(20_000)))
                .setStateChangelogTopics(internal("log"));

        assertThat(resolve(Map.of(), 1, wide).missingTopics()).hasSize(2);
        assertThat(resolve(Map.of(), 2, wide).problem().statusDetail()).contains("60000 tasks including standbys");
    }

    @Test
    void repartitionTopicsAreAcceptedWithTheWidthsOfEitherProtocolInKafka() {
        Subtopology[] merge = {reading("0").setRepartitionSourceTopics(internal("merged")),
            reading("1", "five").setRepartitionSinkTopics(List.of("keyed")),
            reading("2", "two").setRepartitionSourceTopics(internal("keyed")).setRepartitionSinkTopics(List.of("merged"))};

        assertThat(List.of(2, 3, 5)).filteredOn(width -> resolve(Map.of("two", 2, "five", 5, "keyed", 5, "merged", width), 0, merge).isReady())
                .containsExactly(2, 5);
    }

    @Test
    void impossibleTopologiesAreRefusedWithTheReason() {
        Map.of("internal topic __consumer_offsets", reading("0", "__consumer_offsets"), "is invalid", reading("0", "no spaces"),
                "has no source topic", reading("0"), "consumed twice", reading("0", "two", "two"),
                "cannot be derived: loop", reading("0").setRepartitionSourceTopics(internal("loop")).setRepartitionSinkTopics(List.of("loop")),
                "at most 100 characters", reading("0".repeat(101), "two"),
                "does not have", reading("0", "two").setCopartitionGroups(JOIN),
                "must not set", reading("0", "two").setStateChangelogTopics(List.of(new TopicInfo().setName("log").setPartitions(1))),
                "at most 10000", reading("0", IntStream.rangeClosed(0, 10_000).mapToObj(index -> "t" + index).toArray(String[]::new)))
                .forEach((reason, subtopology) -> assertThatThrownBy(() -> resolve(subtopology))
                        .isInstanceOf(StreamsInvalidTopologyException.class).hasMessageContaining(reason));
        assertThatThrownBy(() -> resolve(reading("0").setSourceTopicRegex(List.of("t.*")))).isInstanceOf(InvalidRequestException.class);
    }

    private static ResolvedTopology resolve(Subtopology... subtopologies) {
        return resolve(Map.of("two", 2, "five", 5), 0, subtopologies);
    }

    private static ResolvedTopology resolve(Map<String, Integer> topics, int standbyReplicas, Subtopology... subtopologies) {
        return TopologyResolver.resolve(Heartbeat.of(StreamsFixture.INFO, Topologies.join("g", "m", subtopologies)).topology(), standbyReplicas,
                ShareGroupFixture.image(topics, Map.of()));
    }
}
