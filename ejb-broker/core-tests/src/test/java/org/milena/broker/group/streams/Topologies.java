package org.milena.broker.group.streams;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/** Builds the topologies and join requests of tests. */
public final class Topologies {

    private Topologies() {
    }

    /** A subtopology that reads the topics. */
    public static Subtopology reading(String id, String... sourceTopics) {
        return new Subtopology().setSubtopologyId(id).setSourceTopics(List.of(sourceTopics));
    }

    /** Subtopology 0, which reads the topic into a store whose changelog has the suffix {@code -log}. */
    public static Subtopology counting(String topic) {
        return reading("0", topic).setStateChangelogTopics(internal(topic + "-log"));
    }

    public static List<TopicInfo> internal(String... names) {
        return Stream.of(names).map(name -> new TopicInfo().setName(name)).toList();
    }

    /** The member is alone in a process of its own name. */
    public static StreamsGroupHeartbeatRequestData join(String groupId, String memberId, Subtopology... subtopologies) {
        return new StreamsGroupHeartbeatRequestData().setGroupId(groupId).setMemberId(memberId).setProcessId(memberId).setRebalanceTimeoutMs(20_000)
                .setTopology(new Topology().setSubtopologies(List.of(subtopologies)))
                .setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
    }
}
