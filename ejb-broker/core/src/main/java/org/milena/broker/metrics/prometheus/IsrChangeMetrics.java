package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.concurrent.atomic.LongAdder;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Counts ISR changes and unclean elections by comparing successive metadata images. Each event is counted on one broker only: an ISR change on the
 * partition's leader, an election on the controller.
 */
final class IsrChangeMetrics implements MetadataCache.Listener, MultiCollector {

    private final int brokerId;
    private final LongAdder shrinks = new LongAdder();
    private final LongAdder expands = new LongAdder();
    private final LongAdder uncleanElections = new LongAdder();

    IsrChangeMetrics(int brokerId) {
        this.brokerId = brokerId;
    }

    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        if (before.topicsById() == after.topicsById()) {
            return;
        }
        // A new controller's first image may combine several decisions of its predecessor.
        boolean isController = before.controllerId() == brokerId && after.controllerId() == brokerId;
        for (TopicImage topic : after.topicsById().values()) {
            TopicImage previous = before.topic(topic.id());
            if (previous != null && previous != topic) {
                for (int i = 0; i < Math.min(previous.partitions().size(), topic.partitions().size()); i++) {
                    count(previous.partitions().get(i), topic.partitions().get(i), isController);
                }
            }
        }
    }

    private void count(PartitionImage before, PartitionImage after, boolean isController) {
        if (before.leaderEpoch() < 0 || after.leader() < 0) {
            return;
        }
        if (after.leader() == brokerId) {
            if (before.isr().stream().anyMatch(replica -> after.replicas().contains(replica) && !after.isr().contains(replica))) {
                shrinks.increment();
            }
            if (after.isr().stream().anyMatch(replica -> replica != brokerId && !before.isr().contains(replica))) {
                expands.increment();
            }
        }
        if (isController && after.leader() != before.leader() && !before.isr().contains(after.leader())
                && !before.eligible().contains(after.leader())) {
            uncleanElections.increment();
        }
    }

    @Override
    public MetricSnapshots collect() {
        return new Snapshots()
                .counter("kafka_server_replicamanager_isrshrinks", "Times that the ISR of a partition led here shrank", shrinks.sum())
                .counter("kafka_server_replicamanager_isrexpands", "Times that the ISR of a partition led here expanded", expands.sum())
                .counter("kafka_controller_controllerstats_uncleanleaderelections",
                        "Leaders that this broker, as the controller, elected from outside the ISR and the eligible replicas", uncleanElections.sum())
                .build();
    }
}
