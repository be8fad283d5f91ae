package org.milena.broker.group.streams;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.TaskId;

/**
 * A topology together with the partition counts of its topics.
 *
 * @param topics          all that it names, sorted
 * @param topicsHash      of those topics in the metadata from which this was derived
 * @param problem         why no task can be assigned; null if the topology is ready
 * @param taskCounts      by subtopology id; empty if a problem prevents deriving them
 * @param partitionCounts what each internal topic must have; empty in the same case
 * @param missingTopics   the internal topics to create. There are none while there is another problem
 */
record ResolvedTopology(StreamsTopology topology, SortedSet<String> topics, long topicsHash, Status problem, Map<String, Integer> taskCounts,
                        Map<String, Integer> partitionCounts, List<CreatableTopic> missingTopics) {

    boolean isReady() {
        return problem == null;
    }

    boolean hasTask(TaskId task) {
        return task.partition() >= 0 && task.partition() < taskCounts.getOrDefault(task.subtopologyId(), 0);
    }
}
