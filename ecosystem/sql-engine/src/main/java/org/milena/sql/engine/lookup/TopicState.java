package org.milena.sql.engine.lookup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** A topic at the time of a look-up. The end offsets are the last stable offsets, so a look-up sees what a read_committed consumer could. */
record TopicState(Uuid id, Map<TopicPartition, Long> startOffsets, Map<TopicPartition, Long> endOffsets) {
    static TopicState read(Admin admin, String topic) throws ExecutionException, InterruptedException {
        TopicDescription description = admin.describeTopics(List.of(topic)).topicNameValues().get(topic).get();
        Future<Map<TopicPartition, ListOffsetsResultInfo>> start = request(admin, description, OffsetSpec.earliest());
        Future<Map<TopicPartition, ListOffsetsResultInfo>> end = request(admin, description, OffsetSpec.latest());
        return new TopicState(description.topicId(), offsets(start.get()), offsets(end.get()));
    }

    private static Future<Map<TopicPartition, ListOffsetsResultInfo>> request(Admin admin, TopicDescription topic, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
        topic.partitions().forEach(partition -> partitions.put(new TopicPartition(topic.name(), partition.partition()), spec));
        return admin.listOffsets(partitions, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).all();
    }

    private static Map<TopicPartition, Long> offsets(Map<TopicPartition, ListOffsetsResultInfo> results) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        results.forEach((partition, result) -> offsets.put(partition, result.offset()));
        return offsets;
    }
}
