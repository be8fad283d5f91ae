package org.milena.broker.handler.group;

import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.StreamsGroupService;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.time.BrokerClock;

/** Registers the APIs of Streams groups (KIP-1071). */
public final class StreamsGroupApis {

    private StreamsGroupApis() {
    }

    /** @param features a broker of release 0.3 would skip a Streams group when it became its coordinator */
    public static void register(ApiRegistry registry, StreamsGroupService groups, FeatureGate features, BrokerClock clock) {
        registry.register(new StreamsGroupHeartbeatHandler(groups, features, new InternalTopicCreation(new RequestProcessor(registry), clock)).api())
                .register(new StreamsGroupDescribeHandler(groups).api());
    }
}
