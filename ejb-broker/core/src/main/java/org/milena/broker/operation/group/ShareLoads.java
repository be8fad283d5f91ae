package org.milena.broker.operation.group;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.operation.group.QueueStatisticsMessages.AtLeader;
import org.milena.broker.operation.group.QueueStatisticsMessages.Key;
import org.milena.broker.operation.group.ShareStatisticsMessages.Led;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.protocol.message.ShareGroupStatisticsResponseData;

/** Collects what the leaders hold of some share groups, and tells a partition that holds nothing from one whose leader has not responded. */
public final class ShareLoads {

    /**
     * The records that the leader of a partition has read and not finished. Both numbers are -1 if they are unknown.
     *
     * @param waiting for a time, a key or their dead letter
     */
    public record Load(long inFlight, long waiting) {

        static final Load NONE = new Load(0, 0);
        static final Load UNKNOWN = new Load(-1, -1);
    }

    /** The responses to one request. Immutable. */
    public static final class Reports {

        public static final Reports MISSING = new Reports(Map.of(), false);

        private final Map<Key, Load> loads;
        private final boolean complete;

        private Reports(Map<Key, Load> loads, boolean complete) {
            this.loads = loads;
            this.complete = complete;
        }

        /** Builds the reports from the responses of {@code responses.size()} out of {@code brokers} brokers. */
        static Reports of(List<ShareGroupStatisticsResponseData> responses, int brokers) {
            Map<Key, Load> loads = new HashMap<>();
            for (ShareGroupStatisticsResponseData response : responses) {
                Map<Key, AtLeader> queues = QueueStatisticsMessages.queues(response).led();
                for (Led each : ShareStatisticsMessages.report(response).partitions()) {
                    Key key = new Key(each.group(), new TopicPartition(each.partition().topic(), each.partition().partition()));
                    Waiting waiting = queues.getOrDefault(key, AtLeader.UNKNOWN).waiting();
                    Deliveries deliveries = each.partition().deliveries();
                    loads.put(key, new Load(deliveries.inFlight(), waiting.forTime() + waiting.forKey() + deliveries.awaitingDeadLetter()));
                }
            }
            return new Reports(loads, responses.size() >= brokers);
        }

        public Load of(String group, String topic, int partition) {
            return loads.getOrDefault(new Key(group, new TopicPartition(topic, partition)), complete ? Load.NONE : Load.UNKNOWN);
        }
    }

    private final RequestRouter router;
    private final ShareStatistics local;
    private final PeerStatistics peers;

    public ShareLoads(RequestRouter router, ShareStatistics local, PeerStatistics peers) {
        this.router = router;
        this.local = local;
        this.peers = peers;
    }

    /** Sends one request to each broker. Nothing is known while a broker runs release 0.3. */
    public CompletableFuture<Reports> collect(Set<String> groups) {
        if (groups.isEmpty() || !router.supportsQueueOptions()) {
            return CompletableFuture.completedFuture(Reports.MISSING);
        }
        int brokers = router.image().brokers().size();
        return local.collectQueues(groups, Map.of()).thenApply(responses -> Reports.of(responses, brokers));
    }
}
