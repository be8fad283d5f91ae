package org.milena.connect.monitor;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/**
 * The lag of a sink connector's consumer group: the records between its committed offsets and the ends of its partitions.
 *
 * @param total includes the partitions of failed and stopped tasks, which have left the group
 * @param byTask the lag of the partitions that are assigned to each task
 */
record SinkLag(long total, Map<Integer, Long> byTask) {
    /** Empty if the group has neither members nor offsets. */
    static CompletableFuture<Optional<SinkLag>> of(Admin admin, String group, int timeoutMs) {
        var committed = future(admin.listConsumerGroupOffsets(group, new ListConsumerGroupOffsetsOptions().timeoutMs(timeoutMs))
            .partitionsToOffsetAndMetadata());
        var owners = future(admin.describeConsumerGroups(Set.of(group), new DescribeConsumerGroupsOptions().timeoutMs(timeoutMs))
            .describedGroups().get(group)).thenApply(SinkLag::owners);
        return committed.thenCompose(offsets -> owners.thenCompose(tasks -> {
            Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
            Map<TopicPartition, OffsetSpec> starts = new HashMap<>();
            offsets.keySet().forEach(partition -> ends.put(partition, OffsetSpec.latest()));
            tasks.keySet().forEach(partition -> ends.put(partition, OffsetSpec.latest()));
            ends.keySet().forEach(partition -> starts.put(partition, OffsetSpec.earliest()));
            if (ends.isEmpty()) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            ListOffsetsOptions options = new ListOffsetsOptions().timeoutMs(timeoutMs);
            return future(admin.listOffsets(starts, options).all())
                .thenCombine(future(admin.listOffsets(ends, options).all()), (start, end) -> Optional.of(sum(offsets, tasks, start, end)));
        }));
    }

    private static SinkLag sum(Map<TopicPartition, OffsetAndMetadata> committed, Map<TopicPartition, Integer> owners,
                               Map<TopicPartition, ListOffsetsResultInfo> starts, Map<TopicPartition, ListOffsetsResultInfo> ends) {
        Map<TopicPartition, Long> lags = new HashMap<>();
        ends.forEach((partition, end) -> {
            OffsetAndMetadata offset = committed.get(partition);
            lags.put(partition, Math.max(0, end.offset() - Math.max(starts.get(partition).offset(), offset == null ? 0 : offset.offset())));
        });
        return new SinkLag(lags.values().stream().mapToLong(Long::longValue).sum(),
            owners.keySet().stream().collect(Collectors.groupingBy(owners::get, Collectors.summingLong(lags::get))));
    }

    /** Connect ends the client id of a task's consumer with the task's number. */
    private static Map<TopicPartition, Integer> owners(ConsumerGroupDescription group) {
        Map<TopicPartition, Integer> owners = new HashMap<>();
        for (MemberDescription member : group.members()) {
            String number = member.clientId().substring(member.clientId().lastIndexOf('-') + 1);
            int task = number.matches("\\d{1,9}") ? Integer.parseInt(number) : -1;
            member.assignment().topicPartitions().forEach(partition -> owners.put(partition, task));
        }
        return owners;
    }

    /** The stage of a Kafka future refuses to be completed by others, which a timeout does. */
    private static <T> CompletableFuture<T> future(KafkaFuture<T> kafka) {
        CompletableFuture<T> plain = new CompletableFuture<>();
        kafka.whenComplete((value, error) -> {
            if (error == null) {
                plain.complete(value);
            } else {
                plain.completeExceptionally(error);
            }
        });
        return plain;
    }
}
