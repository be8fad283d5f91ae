package org.milena.broker.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The parsed {@code listener.security.protocol.map}: the security protocol of each listener name. */
final class ListenerProtocols {

    static final String KEY = "listener.security.protocol.map";

    private static final Set<String> PROTOCOLS = Set.copyOf(SecurityProtocol.names());

    private final Map<String, String> byName = new HashMap<>();

    /** @throws ConfigException if an entry does not have the form NAME:PROTOCOL, or its protocol is unknown */
    ListenerProtocols(List<String> entries) {
        for (String entry : entries) {
            String[] parts = entry.split(":", -1);
            String protocol = parts.length == 2 ? upper(parts[1]) : "";
            if (!PROTOCOLS.contains(protocol) || parts[0].isBlank()) {
                throw new ConfigException(KEY, entry, "It must have the form NAME:PROTOCOL, for example INTERNAL:PLAINTEXT");
            }
            byName.put(upper(parts[0]), protocol);
        }
    }

    /**
     * Checks that the listener {@code name}, in upper case, has a protocol. The other parameters serve only the error message.
     *
     * @throws ConfigException if the map has no protocol for the listener
     */
    void check(String configKey, String listenerText, String name) {
        if (!byName.containsKey(name)) {
            throw new ConfigException(configKey, listenerText,
                    "No security protocol is known for listener " + name + ": add " + name + ":PLAINTEXT to " + KEY);
        }
    }

    /** @param name the name of a listener that has passed {@link #check} */
    SecurityProtocol of(String name) {
        return SecurityProtocol.forName(byName.get(name));
    }

    private static String upper(String text) {
        return text.strip().toUpperCase(Locale.ROOT);
    }
}
