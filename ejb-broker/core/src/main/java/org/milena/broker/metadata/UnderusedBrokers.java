package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/** Finds live brokers that are the preferred leader of less than half the average number of partitions, such as a broker that has just joined. */
public final class UnderusedBrokers {

    private UnderusedBrokers() {
    }

    /** Returns their ids in ascending order. The result is empty if there are fewer than two partitions per broker. */
    public static List<Integer> find(MetadataImage image) {
        if (image.brokers().size() < 2) {
            return List.of();
        }
        Map<Integer, Integer> leaderCounts = new HashMap<>();
        image.topicsById().values().forEach(topic -> topic.partitions()
                .forEach(partition -> leaderCounts.merge(partition.replicas().get(0), 1, Integer::sum)));
        List<Integer> live = image.brokers().stream().map(BrokerImage::id).sorted().toList();
        int average = live.stream().mapToInt(broker -> leaderCounts.getOrDefault(broker, 0)).sum() / live.size();
        return live.stream().filter(broker -> leaderCounts.getOrDefault(broker, 0) < average / 2).toList();
    }
}
