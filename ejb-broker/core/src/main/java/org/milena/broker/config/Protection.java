package org.milena.broker.config;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.milena.broker.api.security.AclMode;

/** What keeps a broker's records from clients that should not get them. */
public enum Protection {

    /** Every listener encrypts. */
    TLS("TLS"),
    /** Every listener requires SASL or a client certificate. */
    AUTHENTICATION("authentication"),
    ACLS("ACLs");

    private final String label;

    Protection(String label) {
        this.label = label;
    }

    /** For messages. */
    public String label() {
        return label;
    }

    /** @param config with its dynamic values */
    public static Set<Protection> of(BrokerConfig config) {
        List<ListenerConfig> listeners = config.listenerConfigs();
        Set<Protection> found = EnumSet.noneOf(Protection.class);
        if (listeners.stream().allMatch(ListenerConfig::usesTls)) {
            found.add(TLS);
        }
        if (listeners.stream().allMatch(Protection::authenticates)) {
            found.add(AUTHENTICATION);
        }
        if (AuthorizerKeys.mode(config) == AclMode.ENFORCE) {
            found.add(ACLS);
        }
        return found;
    }

    private static boolean authenticates(ListenerConfig listener) {
        return listener.usesSasl() || listener.usesTls() && "required".equalsIgnoreCase(listener.text("ssl.client.auth"));
    }
}
