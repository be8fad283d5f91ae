package org.milena.broker.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.message.DescribeBacklogsResponseData;

/** Requests the log start offsets and high watermarks of partitions from the other brokers that lead them. */
@FunctionalInterface
public interface LeaderOffsets {

    /** A standalone broker leads every partition that has a leader. */
    LeaderOffsets STANDALONE = partitions -> List.of();

    /** Returns one response per leader, which fails if that broker is unreachable. Partitions without a leader are left out. Does not block. */
    List<CompletableFuture<Map<TopicPartition, Readable>>> request(Collection<TopicPartition> partitions);

    /** Uses a request that every release serves, and that reads no disk at the leader. */
    static LeaderOffsets of(int self, Supplier<MetadataImage> metadata, InterBrokerSender peers) {
        return partitions -> {
            MetadataImage image = metadata.get();
            Map<Integer, List<Position>> byLeader = new HashMap<>();
            for (TopicPartition partition : partitions) {
                int leader = leader(image, partition);
                if (leader >= 0 && leader != self) {
                    byLeader.computeIfAbsent(leader, id -> new ArrayList<>()).add(new Position(partition, BacklogMessages.NO_OFFSET));
                }
            }
            return byLeader.entrySet().stream().map(each -> peers
                    .send(each.getKey(), BacklogMessages.request(each.getValue()), DescribeBacklogsResponseData.class)
                    .thenApply(response -> offsets(each.getValue(), BacklogMessages.backlogs(response)))).toList();
        };
    }

    /** -1 if the partition does not exist or has no leader. */
    static int leader(MetadataImage image, TopicPartition partition) {
        TopicImage topic = image.topic(partition.topic());
        int index = partition.partition();
        return topic == null || index < 0 || index >= topic.partitions().size() ? -1 : topic.partitions().get(index).leader();
    }

    private static Map<TopicPartition, Readable> offsets(List<Position> requested, List<Backlog> responses) {
        Map<TopicPartition, Readable> offsets = new HashMap<>();
        for (int i = 0; i < responses.size(); i++) {
            Backlog backlog = responses.get(i);
            if (backlog.error() == Errors.NONE) {
                offsets.put(requested.get(i).partition(), new Readable(backlog.logStartOffset(), backlog.highWatermark()));
            }
        }
        return offsets;
    }
}
