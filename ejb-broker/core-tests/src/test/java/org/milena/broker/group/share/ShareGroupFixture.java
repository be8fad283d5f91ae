package org.milena.broker.group.share;

import static org.milena.broker.group.GroupFixture.GROUP;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.GroupFixture;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.ShareGroupService;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Reconciliation;

/** A simulated coordinator with the requests of share group {@code g}. Topic {@code t} has two partitions and {@code u} has one. */
public final class ShareGroupFixture {

    static final RequestInfo INFO = new RequestInfo((short) 1, "client", "/127.0.0.1");
    static final int LEADER_EPOCH = 4;

    final GroupFixture groups = new GroupFixture(Map.of("group.share.max.size", 3));

    ShareGroupFixture() {
        groups.image = image(Map.of("t", 2, "u", 1));
    }

    static MetadataImage image(Map<String, Integer> partitionCounts) {
        return image(partitionCounts, Map.of());
    }

    public static MetadataImage image(Map<String, Integer> partitionCounts, Map<String, String> groupConfigs) {
        Map<String, TopicImage> byName = new HashMap<>();
        Map<Uuid, TopicImage> byId = new HashMap<>();
        partitionCounts.forEach((name, count) -> {
            List<PartitionImage> partitions = IntStream.range(0, count)
                    .mapToObj(index -> new PartitionImage(index, 1, LEADER_EPOCH, List.of(1), List.of(1), List.of(), 0, null, Reconciliation.NONE))
                    .toList();
            TopicImage topic = new TopicImage(new Uuid(7, name.hashCode()), name, false, partitions, Map.of(), false);
            byName.put(name, topic);
            byId.put(topic.id(), topic);
        });
        return new MetadataImage(1, "cluster", 1, List.of(), byName, byId, Map.of(), Map.of(GROUP, groupConfigs));
    }

    void publish(MetadataImage next) {
        MetadataImage before = groups.image;
        groups.image = next;
        groups.coordinator.onMetadataChanged(before, next);
        groups.world.run();
    }

    /** A new coordinator loads the log. */
    void failOver() {
        groups.resign();
        groups.restart();
    }

    ShareGroupService service() {
        return groups.coordinator.shareGroups();
    }

    <T> T get(CompletableFuture<T> future) {
        return groups.world.get(future);
    }

    Errors error(CompletableFuture<?> future) {
        return get(future.handle((value, failure) -> failure == null ? Errors.NONE : Errors.forException(failure)));
    }

    /** Without topics, the subscription is omitted. */
    CompletableFuture<ShareGroupHeartbeatResponseData> send(String memberId, int epoch, String... topics) {
        return service().heartbeat(INFO, new ShareGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId).setMemberEpoch(epoch)
                .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics)));
    }

    ShareGroupHeartbeatResponseData heartbeat(String memberId, int epoch, String... topics) {
        return get(send(memberId, epoch, topics));
    }

    DescribedGroup describe() {
        return get(service().describe(GROUP));
    }

    /** As in {@code t-0}. */
    List<String> assigned(ShareGroupHeartbeatResponseData response) {
        return response.assignment().topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream().map(index -> groups.image.topic(topic.topicId()).name() + "-" + index)).toList();
    }
}
