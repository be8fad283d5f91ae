package org.milena.broker.operation;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.milena.broker.api.operation.Caller;

/** How large the logs on all live brokers are, by DescribeLogDirs. */
final class ReplicaSizes {

    private final Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();

    private ReplicaSizes() {
    }

    static CompletableFuture<ReplicaSizes> ask(Addresses addresses, Caller caller) {
        Map<Integer, CompletableFuture<DescribeLogDirsResponseData>> answers = new HashMap<>();
        addresses.image().brokers().forEach(broker -> answers.put(broker.id(), addresses.broker(broker.id())
                .ask(caller, new DescribeLogDirsRequestData().setTopics(null), DescribeLogDirsResponseData.class)));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new)).thenApply(done -> {
            ReplicaSizes all = new ReplicaSizes();
            answers.forEach((broker, answer) -> all.add(broker, answer.join()));
            return all;
        });
    }

    private void add(int broker, DescribeLogDirsResponseData answer) {
        Failures.check(answer.errorCode(), null);
        answer.results().forEach(directory -> directory.topics().forEach(topic -> topic.partitions().forEach(partition ->
                sizes.computeIfAbsent(new TopicPartition(topic.name(), partition.partitionIndex()), key -> new HashMap<>())
                        .put(broker, partition.partitionSize()))));
    }

    /** That of its largest replica; 0 where no live broker has one. */
    long of(TopicPartition partition) {
        return sizes.getOrDefault(partition, Map.of()).values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    long of(TopicPartition partition, int broker) {
        return sizes.getOrDefault(partition, Map.of()).getOrDefault(broker, 0L);
    }
}
