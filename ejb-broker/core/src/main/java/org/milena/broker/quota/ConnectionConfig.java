package org.milena.broker.quota;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ListenerConfig;
import org.milena.broker.config.QuotaKeys;

/**
 * The connection limits of one broker configuration, parsed. A listener has an entry only if it has a value of its own.
 *
 * @param rate {@link Integer#MAX_VALUE} for no limit
 */
record ConnectionConfig(BrokerConfig source, int rate, Map<String, Integer> rateByListener, Map<String, Integer> maxByListener,
                        Map<InetAddress, Integer> maxByAddress) {

    static ConnectionConfig of(BrokerConfig config) {
        return new ConnectionConfig(config, config.intValue(QuotaKeys.CONNECTION_RATE), byListener(config, QuotaKeys.CONNECTION_RATE),
                byListener(config, "max.connections"), QuotaKeys.parseOverrides(config.text(QuotaKeys.PER_IP_OVERRIDES)));
    }

    private static Map<String, Integer> byListener(BrokerConfig config, String key) {
        Map<String, Integer> values = new HashMap<>();
        for (ListenerConfig listener : config.listenerConfigs()) {
            if (!listener.decidingName(key).equals(key)) {
                values.put(listener.name(), listener.intValue(key));
            }
        }
        return Map.copyOf(values);
    }
}
