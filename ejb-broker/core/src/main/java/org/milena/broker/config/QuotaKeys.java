package org.milena.broker.config;

import static org.milena.common.config.ConfigKey.Unit.COUNT;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigKey.Unit;
import org.milena.common.config.ConfigKeys;

/** The broker keys for quotas and connection rates. */
public final class QuotaKeys {

    /** The prefix of {@code num} and {@code size.seconds}. */
    public static final String WINDOW = "quota.window.";
    /** Likewise. */
    public static final String CONTROLLER_WINDOW = "controller.quota.window.";
    public static final String CONNECTION_RATE = "max.connection.creation.rate";
    public static final String PER_IP_OVERRIDES = "max.connections.per.ip.overrides";

    private QuotaKeys() {
    }

    static void define(ConfigKeys keys) {
        keys.securityKey(WINDOW + "num", Type.INT, "11").atLeast(1).in(COUNT).low()
                .add("The number of samples over which client quotas and connection rates are measured.");
        keys.securityKey(WINDOW + "size.seconds", Type.INT, "1").in(Unit.SECONDS).atLeast(1).low()
                .add("The length of each sample of quota.window.num. Longer windows allow longer bursts.");
        keys.securityKey(CONTROLLER_WINDOW + "num", Type.INT, "11").atLeast(1).in(COUNT).low()
                .add("The number of samples over which controller_mutation_rate is measured, which determines the size of a burst.");
        keys.securityKey(CONTROLLER_WINDOW + "size.seconds", Type.INT, "1").in(Unit.SECONDS).atLeast(1).low()
                .add("The length of each sample of controller.quota.window.num.");
        keys.securityKey(CONNECTION_RATE, Type.INT, String.valueOf(Integer.MAX_VALUE)).atLeast(0).in(COUNT).clusterWide().perListener()
                .add("The maximum number of new connections per second. Further connections are delayed. A listener's own limit applies in addition, "
                        + "and connections between brokers are exempt.");
        keys.securityKey(PER_IP_OVERRIDES, Type.STRING, "").clusterWide()
                .check(ConfigDef.LambdaValidator.with((name, value) -> parseOverrides((String) value), () -> "address:count,…"))
                .add("Overrides max.connections.per.ip for individual IP addresses, as in 10.0.0.7:200,[::1]:50. Unlike Kafka, Milena does not "
                        + "accept host names.");
    }

    /** @throws ConfigException if an entry is not an IP address with a count */
    public static Map<InetAddress, Integer> parseOverrides(String text) {
        Map<InetAddress, Integer> overrides = new HashMap<>();
        for (String entry : text.split(",")) {
            if (!entry.isBlank()) {
                int colon = entry.lastIndexOf(':');
                InetAddress address = NetUtil.createInetAddressFromIpAddressString(entry.substring(0, Math.max(0, colon)).strip());
                String count = entry.substring(colon + 1).strip();
                if (address == null || !count.matches("\\d{1,10}") || Long.parseLong(count) > Integer.MAX_VALUE) {
                    throw new ConfigException(PER_IP_OVERRIDES, entry.strip(),
                            "Each entry must be an IP address and a count, as in 10.0.0.7:200. Replace a host name by its addresses");
                }
                overrides.put(address, Integer.valueOf(count));
            }
        }
        return Map.copyOf(overrides);
    }
}
