package org.milena.broker.group;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.offset.OffsetStore;
import org.milena.broker.group.record.GroupKey;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.GroupRecord.Scope;
import org.milena.broker.group.record.GroupRecordCodec;
import org.milena.broker.group.record.GroupValue.OffsetCommit;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.ShareStates;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.TopicRestore;

/**
 * Replays one partition of a recovery point's {@code __consumer_offsets}, and gives a restored topic what its groups had there. Not thread-safe.
 */
public final class PointGroups {

    private static final Logger LOG = System.getLogger(PointGroups.class.getName());

    private final String topic;
    private final Uuid topicId;
    private final OffsetStore offsets = new OffsetStore();
    /** It is only replayed, which needs none of its collaborators. */
    private final ShareStates shareStates = new ShareStates(null, null, null, null, null);
    private final Set<String> shareGroups = new HashSet<>();
    private final Map<Long, Short> openEpochs = new HashMap<>();

    /** For the topic that has this name and id in the point. */
    public PointGroups(String topic, Uuid topicId) {
        this.topic = topic;
        this.topicId = topicId;
    }

    public void add(ByteBuffer batches) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            for (Record record : batch) {
                if (batch.isControlBatch()) {
                    end(batch.producerId(), ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT);
                } else if (batch.isTransactional()) {
                    openEpochs.put(batch.producerId(), batch.producerEpoch());
                    add(record, batch.producerId());
                } else {
                    add(record, RecordBatch.NO_PRODUCER_ID);
                }
            }
        }
    }

    private void add(Record record, long producerId) {
        GroupKey key = record.hasKey() ? GroupRecordCodec.decodeKey(record.key()) : null;
        if (key == null) {
            shareStates.load(record);
        } else if (key instanceof GroupKey.ShareGroup) {
            shareGroups.add(key.groupId());
        } else if (key instanceof GroupKey.OffsetCommit commit && commit.topic().equals(topic)) {
            offsets.replay(commit, (OffsetCommit) GroupRecordCodec.decodeValue(key, record.value()), 0, producerId);
        }
    }

    private void end(long producerId, boolean commit) {
        openEpochs.remove(producerId);
        offsets.endTransaction(producerId, commit);
        shareStates.endTransaction(producerId, commit);
    }

    /** Follows the last batch. The argument receives the producer id and epoch of each transaction that is still open. */
    public void endTransactions(BiPredicate<Long, Short> isCommitted) {
        Map.copyOf(openEpochs).forEach((producerId, epoch) -> end(producerId, isCommitted.test(producerId, epoch)));
    }

    /** The groups with committed offsets in the topic. */
    public Set<String> consumerGroups() {
        return offsets.groupIds();
    }

    /** The share groups with a state in the topic. */
    public List<String> shareGroups() {
        return shareGroups.stream().filter(group -> !statesOf(group).isEmpty()).toList();
    }

    private Map<Integer, ShareState> statesOf(String group) {
        return shareStates.ofGroup(group).entrySet().stream().filter(each -> each.getKey().topicId().equals(topicId))
                .collect(Collectors.toMap(each -> each.getKey().partition(), Map.Entry::getValue));
    }

    /** Commits the offsets of {@code group} for {@code newGroup}, whose members keep running. The leader epochs are those of another topic. */
    public CompletableFuture<Void> restoreOffsets(String group, String newGroup, TopicImage newTopic, GroupCoordinator coordinator) {
        Map<TopicPartition, OffsetCommit> committed = offsets.offsets(group);
        committed.values().removeIf(offset -> !offset.topicId().equals(topicId) && !offset.topicId().equals(Uuid.ZERO_UUID));
        return write(coordinator, newGroup, newTopic, false, shard -> {
            long nowMs = shard.context().clock().millis();
            List<GroupRecord> records = new ArrayList<>();
            committed.forEach((partition, offset) -> {
                long expiryMs = offset.expireTimestamp() < 0 ? -1
                        : nowMs + Math.min(offset.expireTimestamp() - offset.commitTimestamp(), Long.MAX_VALUE - nowMs);
                records.add(new GroupRecord(new GroupKey.OffsetCommit(newGroup, newTopic.name(), partition.partition()),
                        new OffsetCommit(offset.offset(), -1, offset.metadata(), nowMs, expiryMs, newTopic.id())));
            });
            return Result.<Void>of(null, records).inParts();
        });
    }

    public CompletableFuture<Void> restoreShareGroup(String group, String newGroup, TopicImage newTopic, GroupCoordinator coordinator) {
        Map<Integer, ShareState> states = statesOf(group);
        return write(coordinator, newGroup, newTopic, true, shard -> shard.shareOffsets().restore(newGroup, newTopic.id(), states));
    }

    private static CompletableFuture<Void> write(GroupCoordinator coordinator, String groupId, TopicImage newTopic, boolean isShareGroup,
                                                 Function<GroupCoordinatorShard, Result<Void>> operation) {
        return coordinator.runtime().write(coordinator.partitionFor(groupId), Scope.offsets(groupId), shard -> {
            MetadataImage image = shard.context().metadata().get();
            if (image.topic(newTopic.id()) == null || !TopicRestore.topicIds(image).contains(newTopic.id())) {
                throw new UnknownTopicIdException("The restore of topic " + newTopic.name() + " has ended");
            }
            Group group = shard.context().groups().get(groupId);
            if (group != null && GroupCoordinatorShard.isShareGroup(group) != isShareGroup) {
                LOG.log(Level.WARNING, "Group {0} gets no offsets in the restored topic {1}, because its type has changed since the recovery point",
                        groupId, newTopic.name());
                return Result.of(null);
            }
            return operation.apply(shard);
        });
    }
}
