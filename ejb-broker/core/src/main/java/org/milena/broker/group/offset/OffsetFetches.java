package org.milena.broker.group.offset;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupActivity.Commit;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.UnreadRecords;
import org.milena.broker.group.record.GroupValue.OffsetCommit;
import org.milena.broker.log.RetentionGroups;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.TopicRestore;
import org.milena.protocol.TaggedFields;

/** Reads committed offsets. */
public final class OffsetFetches {

    /** The end offsets of other brokers are cached, so a more recent commit may be beyond them although it is within the log. */
    private static final long MAX_END_AGE_MS = 30_000;

    /**
     * A tagged field of ours, far from Kafka's numbers. A client that puts it into the group of its request is told in the same field whose transaction an
     * unstable partition waits for: its producer id (int64).
     */
    public static final int HOLDER = 10_000;

    private static final long NO_OFFSET = -1;

    private final ShardContext context;
    private final OffsetStore store;

    public OffsetFetches(ShardContext context, OffsetStore store) {
        this.context = context;
        this.store = store;
    }

    /**
     * @param request       names its topics, or has null for all
     * @param requireStable partitions with an offset in an open transaction answer UNSTABLE_OFFSET_COMMIT (KIP-447)
     * @throws org.apache.kafka.common.errors.ApiException the member is unknown or its epoch stale (consumer groups)
     */
    public OffsetFetchResponseGroup fetch(OffsetFetchRequestGroup request, boolean requireStable) {
        OffsetFetchResponseGroup response = new OffsetFetchResponseGroup().setGroupId(request.groupId());
        boolean known = true;
        try {
            Group group = context.groups().get(request.groupId());
            known = group != null;
            if (known) {
                group.validateOffsetFetch(request.memberId(), request.memberEpoch());
            }
        } catch (GroupIdNotFoundException e) {
            known = false;
        }
        if (request.topics() == null) {
            if (known) {
                fetchAll(request.groupId(), requireStable, response);
            }
            return response;
        }
        for (OffsetFetchRequestTopics topic : request.topics()) {
            OffsetFetchResponseTopics answered = new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId());
            response.topics().add(answered);
            boolean isRestoring = TopicRestore.awaitsOffsets(context.metadata().get(), topic.name());
            for (int index : topic.partitionIndexes()) {
                TopicPartition tp = new TopicPartition(topic.name(), index);
                OffsetCommit offset = known ? store.offset(request.groupId(), tp) : null;
                if (offset != null && !isOf(topic.name(), topic.topicId(), offset)) {
                    offset = null;
                }
                long holder = known && requireStable ? store.pendingProducer(request.groupId(), tp) : -1;
                OffsetFetchResponsePartitions partition = partition(index, offset, holder >= 0 || isRestoring);
                if (offset == null && holder < 0 && !isRestoring && retentionWaitsFor(request.groupId(), tp)) {
                    partition.setCommittedOffset(0);
                }
                if (holder >= 0 && TaggedFields.has(request, HOLDER)) {
                    partition.unknownTaggedFields().add(new RawTaggedField(HOLDER, ByteBuffer.allocate(Long.BYTES).putLong(holder).array()));
                }
                answered.partitions().add(partition);
            }
        }
        return response;
    }

    /** Such a group begins at offset 0. With {@code auto.offset.reset=latest} it would skip the records that were kept for it. */
    private boolean retentionWaitsFor(String groupId, TopicPartition partition) {
        TopicImage topic = context.metadata().get().topic(partition.topic());
        return topic != null && partition.partition() >= 0 && partition.partition() < topic.partitions().size()
                && RetentionGroups.parse(topic.configs().get(RetentionGroups.CONFIG)).contains(groupId);
    }

    private void fetchAll(String groupId, boolean requireStable, OffsetFetchResponseGroup response) {
        Map<String, OffsetFetchResponseTopics> byTopic = new TreeMap<>();
        store.offsets(groupId).forEach((tp, offset) -> {
            if (isOf(tp.topic(), Uuid.ZERO_UUID, offset)) {
                byTopic.computeIfAbsent(tp.topic(), name -> new OffsetFetchResponseTopics().setName(name)).partitions()
                        .add(partition(tp.partition(), offset, requireStable && store.isPending(groupId, tp)));
            }
        });
        response.topics().addAll(byTopic.values());
    }

    /** The committed offsets of a group; without those of a topic that was deleted and made again. */
    public Map<TopicPartition, Long> committed(String groupId) {
        Map<TopicPartition, Long> committed = new HashMap<>();
        store.forEachCommitted(groupId, (tp, offset) -> {
            if (isOf(tp.topic(), Uuid.ZERO_UUID, offset)) {
                committed.put(tp, offset.offset());
            }
        });
        return committed;
    }

    /** As {@link #committed}, with the subscription and the pending transactional offset of each partition. */
    public List<Commit> commits(Group group) {
        List<Commit> commits = new ArrayList<>();
        store.forEachCommitted(group.groupId(), (tp, offset) -> {
            if (offset.offset() >= 0 && isOf(tp.topic(), Uuid.ZERO_UUID, offset)) {
                commits.add(new Commit(tp, offset.offset(), group.isSubscribedToTopic(tp.topic()), store.pendingProducer(group.groupId(), tp), 0,
                        offset.commitTimestamp()));
            }
        });
        return commits;
    }

    /**
     * What a group has yet to read.
     *
     * @param readable of a partition whose topic has this id, or any where the offset knows none; null when there is no such partition, or nothing
     *                 is known of it: it is left out
     */
    public UnreadRecords unread(Group group, BiFunction<TopicPartition, Uuid, Readable> readable) {
        String groupId = group.groupId();
        Set<String> unavailable = new HashSet<>(0);
        Map<String, Long> lag = new HashMap<>();
        Map<String, Long> missed = new HashMap<>(0);
        long[] standing = {Long.MAX_VALUE};
        store.forEachCommitted(groupId, (tp, offset) -> {
            Readable now = readable.apply(tp, offset.topicId());
            if (now != null) {
                long left = now.from(offset.offset());
                lag.merge(tp.topic(), left, Long::sum);
                if (now.start() - 1 > offset.offset()) { // a consumer that has read everything may stop at the last transaction marker
                    missed.merge(tp.topic(), now.start() - offset.offset(), Long::sum);
                }
                if (offset.offset() > now.end() && context.clock().monotonicMillis() - store.committedMs(groupId, tp) > MAX_END_AGE_MS) {
                    unavailable.add(tp.topic());
                }
                if (left > 0) {
                    standing[0] = Math.min(standing[0], store.committedMs(groupId, tp));
                }
            } else if (context.metadata().get().topic(tp.topic()) != null && isOf(tp.topic(), Uuid.ZERO_UUID, offset)) {
                unavailable.add(tp.topic());
            }
        });
        Map<String, Long> uncommitted = new HashMap<>(0);
        for (TopicPartition partition : uncommitted(group)) {
            Readable now = readable.apply(partition, Uuid.ZERO_UUID);
            if (now == null) {
                unavailable.add(partition.topic());
            } else {
                uncommitted.merge(partition.topic(), now.from(0), Long::sum);
            }
        }
        return new UnreadRecords(lag, missed, standing[0] == Long.MAX_VALUE ? -1 : Math.max(0, context.clock().monotonicMillis() - standing[0]),
                uncommitted, unavailable);
    }

    /** The partitions that the group consumes without a committed offset. Without members, its topics are those in which it has one. */
    public Set<TopicPartition> uncommitted(Group group) {
        Set<String> topics = new HashSet<>(group.subscribedTopics());
        if (group.isEmpty()) {
            committed(group.groupId()).keySet().forEach(partition -> topics.add(partition.topic()));
        }
        Set<TopicPartition> partitions = new HashSet<>(0);
        for (String name : topics) {
            TopicImage topic = context.metadata().get().topic(name);
            for (int index = 0; topic != null && index < topic.partitions().size(); index++) {
                TopicPartition partition = new TopicPartition(name, index);
                OffsetCommit offset = store.offset(group.groupId(), partition);
                if (offset == null || !isOf(name, topic.id(), offset)) {
                    partitions.add(partition);
                }
            }
        }
        return partitions;
    }

    /** False: the topic was deleted and made again, the offset says nothing about the new one. Who asks by name only means the one that is there. */
    private boolean isOf(String topic, Uuid asked, OffsetCommit offset) {
        TopicImage there = Uuid.ZERO_UUID.equals(asked) ? context.metadata().get().topic(topic) : null;
        Uuid id = there == null ? asked : there.id();
        return Uuid.ZERO_UUID.equals(id) || Uuid.ZERO_UUID.equals(offset.topicId()) || id.equals(offset.topicId());
    }

    private static OffsetFetchResponsePartitions partition(int index, OffsetCommit offset, boolean unstable) {
        OffsetFetchResponsePartitions partition = new OffsetFetchResponsePartitions().setPartitionIndex(index);
        if (unstable) {
            return partition.setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code()).setCommittedOffset(NO_OFFSET).setMetadata("");
        }
        return offset == null ? partition.setCommittedOffset(NO_OFFSET).setMetadata("")
                : partition.setCommittedOffset(offset.offset()).setCommittedLeaderEpoch(offset.leaderEpoch()).setMetadata(offset.metadata());
    }
}
