package org.milena.connect.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/**
 * One comparison of the source with the target.
 *
 * @param offsets  where each group continues in the target; without the groups that already run there
 * @param blockers what a cut-over would lose or repeat now
 */
record Progress(List<Status.Topic> topics, List<Status.Group> groups, Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets,
                List<String> blockers) {

    /** @param copied the records connector's offsets */
    static Progress measure(Plan plan, Cluster source, Cluster target, Map<TopicPartition, Long> copied) {
        Set<String> existing = source.topicNames();
        MirrorPosition mirror = MirrorPosition.read(source, plan.topics().stream().filter(existing::contains).toList(), copied);
        Progress progress = new Progress(new ArrayList<>(), new ArrayList<>(), new HashMap<>(), new ArrayList<>());
        progress.addTopics(plan, mirror);
        progress.addGroups(plan, source, target, new OffsetTranslator(source, target, mirror));
        return progress;
    }

    long lag() {
        return topics.stream().mapToLong(Status.Topic::lag).sum();
    }

    private void addTopics(Plan plan, MirrorPosition mirror) {
        Map<String, Integer> partitions = new HashMap<>();
        Map<String, Long> lags = new HashMap<>();
        for (TopicPartition partition : mirror.lastCopied().keySet()) {
            partitions.merge(partition.topic(), 1, Integer::sum);
            lags.merge(partition.topic(), mirror.lag(partition), Long::sum);
        }
        for (String topic : plan.topics()) {
            topics.add(new Status.Topic(topic, partitions.getOrDefault(topic, 0), lags.getOrDefault(topic, 0L)));
            if (!partitions.containsKey(topic)) {
                blockers.add("The topic " + topic + " was deleted in the source, or the source's user can no longer see it.");
            }
        }
        if (lag() > 0) {
            blockers.add("The lag is " + lag() + ". Stop the source's producers and wait until it is 0.");
        }
        if (!mirror.inOpenTransactions().isEmpty()) {
            blockers.add("A transaction is open in the source's partition " + mirror.inOpenTransactions().get(0) + ". Wait until it ends.");
        }
    }

    private void addGroups(Plan plan, Cluster source, Cluster target, OffsetTranslator translator) {
        // The members are read before the offsets, so the offsets of a group without members include its last commit.
        Map<String, ConsumerGroupDescription> inSource = source.describeGroups(plan.groups());
        Map<String, ConsumerGroupDescription> inTarget = target.describeGroups(plan.groups());
        var committed = source.committedOffsets(plan.groups());
        var synced = target.committedOffsets(plan.groups());
        for (String group : plan.groups()) {
            OffsetTranslator.Translation translation = translator.translate(source.get(committed.get(group)), target.get(synced.get(group)));
            String reason = translation.rereading();
            if (hasMembers(inTarget.get(group))) {
                reason = "It already has members in Milena, so its offsets cannot be set. Stop them.";
            } else {
                offsets.put(group, translation.offsets());
            }
            if (hasMembers(inSource.get(group))) {
                blockers.add("The group " + group + " still has members in the source. Stop its consumers.");
            } else if (reason != null) {
                blockers.add("The group " + group + " cannot switch yet. " + reason);
            }
            GroupState state = inSource.containsKey(group) ? inSource.get(group).groupState() : GroupState.DEAD;
            groups.add(new Status.Group(group, state.toString(), translation.sourceLag(), reason == null, reason));
        }
    }

    private static boolean hasMembers(ConsumerGroupDescription group) {
        return group != null && !group.members().isEmpty();
    }
}
