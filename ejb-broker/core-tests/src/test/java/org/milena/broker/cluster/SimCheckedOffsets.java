package org.milena.broker.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;

/** The committed offset of one group in the {@link DamageSimulation}, which the group's coordinator must load right from whichever replica. */
final class SimCheckedOffsets {

    private final SimCluster cluster;
    private final String group;
    private final TopicPartition partition;
    private final Uuid topicId;
    private final Set<Long> sent = new HashSet<>(Set.of(-1L));
    private long next = 100;
    private long acknowledged = -1;
    private Long fetched;

    SimCheckedOffsets(SimCluster cluster, String group, TopicPartition partition, Uuid topicId) {
        this.cluster = cluster;
        this.group = group;
        this.partition = partition;
        this.topicId = topicId;
    }

    /** Only the coordinator accepts it. */
    void commit() {
        long offset = next += 1_000;
        sent.add(offset);
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(new OffsetCommitRequestTopic()
                .setName(partition.topic()).setTopicId(topicId)
                .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(partition.partition()).setCommittedOffset(offset)))));
        cluster.nodes.stream().filter(SimNode::isResponsive).forEach(node -> node.sendRequest(request.duplicate()).thenAccept(response -> {
            if (((OffsetCommitResponseData) response).topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code()) {
                acknowledged = Math.max(acknowledged, offset);
            }
        }));
    }

    /** Asks for the offset, and checks it. False until a coordinator has responded. */
    boolean check() {
        if (fetched != null) {
            long offset = fetched;
            fetched = null;
            Invariant.DURABILITY.check(sent.contains(offset) && offset >= acknowledged, () -> group + " has " + offset + " for " + acknowledged);
            return true;
        }
        OffsetFetchRequestData request = new OffsetFetchRequestData().setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(group)
                .setTopics(null)));
        cluster.nodes.forEach(node -> node.sendRequest(request.duplicate()).thenAccept(response -> {
            OffsetFetchResponseGroup result = ((OffsetFetchResponseData) response).groups().get(0);
            if (result.errorCode() == Errors.NONE.code()) {
                fetched = result.topics().isEmpty() ? -1 : result.topics().get(0).partitions().get(0).committedOffset();
            }
        }));
        return false;
    }
}
