package org.milena.broker.share;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.group.share.state.ShareStateStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * What the share-partitions of a broker depend on.
 *
 * @param catchUp completes when {@code metadata} has every change that was made before the call
 */
public record ShareEnvironment(ShareStateStore store, DeadLetterProducer deadLetters, Supplier<CompletableFuture<Long>> producerIds,
                               Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, Supplier<CompletableFuture<Void>> catchUp,
                               Timer timer, BrokerClock clock, FeatureGate features) {
}
