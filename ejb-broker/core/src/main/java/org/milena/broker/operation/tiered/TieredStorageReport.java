package org.milena.broker.operation.tiered;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.statistics.Cached;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.message.DescribeTieredStorageRequestData;
import org.milena.protocol.message.DescribeTieredStorageResponseData;

/** Collects the state of tiered storage from all brokers with DescribeTieredStorage. Each share may be two seconds old. Thread-safe. */
public final class TieredStorageReport {

    private final int nodeId;
    private final Supplier<MetadataImage> metadata;
    private final Supplier<BrokerShare> local;
    private final Cached<BrokerShare> own;
    private final Cached<ByBroker<BrokerShare>> others;

    public TieredStorageReport(int nodeId, Supplier<MetadataImage> metadata, Supplier<BrokerShare> local, PeerStatistics peers, BrokerClock clock) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.local = local;
        this.own = new Cached<>(() -> CompletableFuture.completedFuture(local.get()), clock);
        this.others = peers.query(new DescribeTieredStorageRequestData(), DescribeTieredStorageResponseData.class,
                (broker, response) -> ByBroker.of(broker, TieredStorageMessages.share(response)));
    }

    /** This broker's response to DescribeTieredStorage. */
    public DescribeTieredStorageResponseData respond() {
        return TieredStorageMessages.response(local.get());
    }

    /** @param visible the topics whose figures and problems are included */
    public CompletableFuture<TieredStorageStatus> status(Predicate<String> visible) {
        return shares(() -> metadata.get().topicsByName().values().stream().anyMatch(ClusterShares::isEnabled))
                .thenApply(all -> all.shares().values().isEmpty() ? TieredStorageStatus.UNUSED : all.status(metadata.get(), visible));
    }

    /** Adds the usage to the overviews of tiered topics. */
    public CompletableFuture<List<TopicOverview>> complete(List<TopicOverview> overviews) {
        MetadataImage image = metadata.get();
        return shares(() -> overviews.stream().map(each -> image.topic(each.name())).anyMatch(topic -> topic != null
                && ClusterShares.isEnabled(topic))).thenApply(all -> overviews.stream().map(withUsage(image, all)).toList());
    }

    private static UnaryOperator<TopicOverview> withUsage(MetadataImage image, ClusterShares all) {
        return overview -> {
            TopicImage topic = image.topic(overview.name());
            return topic == null || all.shares().values().isEmpty() ? overview : overview.withTiered(all.usage(topic));
        };
    }

    /** Has no share at all if neither this broker nor a topic of interest uses tiered storage. */
    private CompletableFuture<ClusterShares> shares(Supplier<Boolean> hasTieredTopic) {
        return own.get().thenCompose(share -> share.equals(BrokerShare.UNUSED) && !hasTieredTopic.get()
                ? CompletableFuture.completedFuture(ByBroker.<BrokerShare>without(List.of()))
                : others.get().thenApply(ByBroker.of(nodeId, share)::and)).thenApply(ClusterShares::new);
    }
}
