package org.milena.broker.share;

import java.util.Map;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ShareGroupConfig;

/** The current config of one share group, parsed again only after a change. Thread-safe. */
public final class GroupConfigCache {

    private record Parsed(BrokerConfig broker, Map<String, String> overrides, ShareGroupConfig config) {
    }

    private final ShareEnvironment environment;
    private final String groupId;
    private volatile Parsed parsed;

    GroupConfigCache(ShareEnvironment environment, String groupId) {
        this.environment = environment;
        this.groupId = groupId;
    }

    public ShareGroupConfig get() {
        BrokerConfig broker = environment.config().get();
        Map<String, String> overrides = environment.metadata().get().groupConfigs().getOrDefault(groupId, Map.of());
        Parsed current = parsed;
        if (current == null || current.broker() != broker || current.overrides() != overrides) {
            current = new Parsed(broker, overrides, ShareGroupConfig.of(broker, overrides));
            parsed = current;
        }
        return current.config();
    }
}
