package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;
import static org.milena.broker.cluster.SimQueue.GROUP;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A member of a share group with one request in flight. It acquires a few records of any partition, and then accepts, rejects, releases or abandons
 * them. If it has a {@link SimQueueBranch}, it accepts them in that.
 */
final class SimShareConsumer {

    private static final byte GAP = 0;

    private final SimQueue queue;
    private final Random random;
    private final String memberId;
    private final SimQueueBranch branch;
    private final Map<SimNode, Integer> sessionEpochs = new HashMap<>();
    /** The acquired offsets, and whether each has a record. */
    private final Map<Long, Boolean> held = new TreeMap<>();
    private TopicPartition partition;
    private SimNode leader;
    private int memberEpoch;
    private boolean waiting;

    SimShareConsumer(SimQueue queue, String memberId, boolean transactional) {
        this.queue = queue;
        this.random = queue.random;
        this.memberId = memberId;
        this.branch = transactional ? new SimQueueBranch(queue, memberId) : null;
    }

    /** Sends the next request of its branch, and returns false if it has no branch to end. */
    boolean pollBranch() {
        return branch != null && branch.poll();
    }

    void poll() {
        if (waiting || pollBranch()) {
            return;
        }
        if (!held.isEmpty()) {
            complete();
        } else if (memberEpoch == 0 || random.nextInt(10) == 0) {
            heartbeat();
        } else {
            fetch();
        }
    }

    private void heartbeat() {
        ShareGroupHeartbeatRequestData request = new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setMemberEpoch(memberEpoch).setSubscribedTopicNames(List.of(ReplicationSimulation.TOPIC));
        waiting = true;
        queue.client.send(queue.client.leader(SimClient.OFFSETS), 1, request::duplicate, ShareGroupHeartbeatResponseData.class, response -> {
            waiting = false;
            memberEpoch = response.errorCode() == Errors.NONE.code() ? response.memberEpoch() : 0;
        }, () -> waiting = false);
    }

    private void fetch() {
        partition = PARTITIONS.get(random.nextInt(PARTITIONS.size()));
        leader = queue.client.leader(partition);
        int epoch = sessionEpochs.getOrDefault(leader, 0);
        int maxRecords = 1 + random.nextInt(6);
        ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(GROUP).setMemberId(memberId).setShareSessionEpoch(epoch)
                .setMaxWaitMs(random.nextInt(100)).setMinBytes(1).setMaxBytes(1 << 20).setMaxRecords(maxRecords).setBatchSize(maxRecords)
                .setShareAcquireMode((byte) random.nextInt(2));
        FetchTopic topic = new FetchTopic().setTopicId(queue.topicId);
        topic.partitions().add(new FetchPartition().setPartitionIndex(partition.partition()));
        request.topics().add(topic);
        if (epoch > 0) {
            request.forgottenTopicsData().add(new ForgottenTopic().setTopicId(queue.topicId).setPartitions(List.of(1 - partition.partition())));
        }
        long requestedAt = queue.of(partition).now();
        int leaderEpoch = leader == null || leader.image().topic(queue.topicId) == null ? -1
                : leader.image().topic(queue.topicId).partitions().get(partition.partition()).leaderEpoch();
        waiting = true;
        queue.client.send(leader, 2, request::duplicate, ShareFetchResponseData.class, this::served, response -> {
            responded(response.errorCode());
            // A leader that does not know yet that it was replaced may deliver anything, but nothing can be acknowledged to it.
            long checkedAsOf = queue.leaderEpoch(partition) > leaderEpoch ? 0 : requestedAt;
            partitions(response).filter(data -> data.partitionIndex() == partition.partition()).forEach(data -> take(data, checkedAsOf));
        }, () -> responded(Errors.NETWORK_EXCEPTION.code()));
    }

    private static Stream<PartitionData> partitions(ShareFetchResponseData response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream());
    }

    private void served(ShareFetchResponseData response) {
        partitions(response).forEach(data -> data.acquiredRecords().forEach(range -> {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                queue.of(PARTITIONS.get(data.partitionIndex())).served(offset, range.deliveryCount());
            }
        }));
    }

    private void responded(short sessionError) {
        waiting = false;
        if (sessionError == Errors.NONE.code()) {
            sessionEpochs.merge(leader, 1, Integer::sum);
        } else {
            sessionEpochs.remove(leader);
        }
    }

    private void take(PartitionData data, long requestedAt) {
        data.acquiredRecords().forEach(range -> {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                held.put(offset, false);
                queue.history.checkLater(queue.of(partition).delivered(offset, range.deliveryCount(), requestedAt));
            }
        });
        for (LogEntry entry : held.isEmpty() ? List.<LogEntry>of() : LogEntry.of((MemoryRecords) data.records())) {
            if (held.containsKey(entry.offset()) && !entry.isMarker()) {
                held.put(entry.offset(), true);
                queue.received(partition, entry);
            }
        }
    }

    private void complete() {
        int choice = queue.isDraining() ? 9 : random.nextInt(10);
        if (choice == 0) {
            held.clear(); // their locks expire
        } else if (choice <= 3) {
            acknowledge(choice == 1 ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE);
        } else if (branch != null && held.containsValue(true)) {
            List<Long> offsets = held.keySet().stream().filter(held::get).toList();
            offsets.forEach(held::remove);
            branch.begin(leader, partition, offsets);
        } else {
            acknowledge(AcknowledgeType.ACCEPT);
        }
    }

    private void acknowledge(AcknowledgeType type) {
        List<AcknowledgementBatch> batches = new ArrayList<>();
        held.forEach((offset, hasRecord) -> batches.add(new AcknowledgementBatch().setFirstOffset(offset).setLastOffset(offset)
                .setAcknowledgeTypes(List.of(hasRecord ? type.id : GAP))));
        List<Long> finishing = type == AcknowledgeType.RELEASE ? List.of() : held.keySet().stream().filter(held::get).toList();
        held.clear();
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(queue.topicId);
        topic.partitions().add(new AcknowledgePartition().setPartitionIndex(partition.partition()).setAcknowledgementBatches(batches));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setShareSessionEpoch(sessionEpochs.getOrDefault(leader, 0));
        request.topics().add(topic);
        queue.of(partition).finishing(finishing, type == AcknowledgeType.ACCEPT);
        waiting = true;
        queue.client.send(leader, 2, request::duplicate, ShareAcknowledgeResponseData.class, response -> {
            responded(response.errorCode());
            if (response.errorCode() == Errors.NONE.code()
                    && response.responses().iterator().next().partitions().get(0).errorCode() == Errors.NONE.code()) {
                queue.of(partition).finished(finishing);
            }
        }, () -> responded(Errors.NETWORK_EXCEPTION.code()));
    }
}
