package org.milena.broker;

import java.util.Optional;
import java.util.function.Supplier;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.platform.Platform;
import org.milena.broker.time.BrokerClock;

/**
 * Everything that is injected into a {@link Broker}.
 *
 * @param config  the static configuration
 * @param store   first called by {@link Broker#lead}, so that the database can open while the logs do
 * @param members likewise; empty for a standalone broker
 * @param server  the name of the application server in XA transactions, or null
 */
public record BrokerEnvironment(BrokerConfig config, Platform platform, Supplier<MetadataStore> store, Supplier<Optional<MemberStore>> members,
                                String server) {

    public BrokerClock clock() {
        return platform.clock();
    }
}
