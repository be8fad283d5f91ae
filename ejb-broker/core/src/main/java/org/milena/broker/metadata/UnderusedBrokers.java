package org.milena.broker.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/** Live brokers that are the preferred leader of less than half their share of the partitions, as one is that has just joined. */
public final class UnderusedBrokers {

    private UnderusedBrokers() {
    }

    /** By id. With fewer than two partitions for each broker there are none. */
    public static List<Integer> in(MetadataImage image) {
        if (image.brokers().size() < 2) {
            return List.of();
        }
        Map<Integer, Integer> led = new HashMap<>();
        image.topicsById().values().forEach(topic -> topic.partitions().forEach(each -> led.merge(each.replicas().get(0), 1, Integer::sum)));
        List<Integer> live = image.brokers().stream().map(BrokerImage::id).sorted().toList();
        int share = live.stream().mapToInt(broker -> led.getOrDefault(broker, 0)).sum() / live.size();
        return live.stream().filter(broker -> led.getOrDefault(broker, 0) < share / 2).toList();
    }
}
