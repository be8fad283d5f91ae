package org.milena.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.milena.common.config.ConfigKeys;

/**
 * The name of a key that applies to one listener: {@code listener.name.<listener>.[<mechanism>.]<key>}, in lower case as in Kafka.
 *
 * @param mechanism null if the value applies to all SASL mechanisms of the listener
 */
record ListenerKeyName(String listener, String mechanism, String key) {

    private static final String PREFIX = "listener.name.";

    /** Empty unless the name has this form and ends with a key that may be overridden in this way. */
    static Optional<ListenerKeyName> parse(String name, ConfigKeys keys) {
        if (!name.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String rest = name.substring(PREFIX.length());
        for (String key : keys.perListener()) {
            if (rest.endsWith("." + key)) {
                String scope = rest.substring(0, rest.length() - key.length() - 1);
                return Optional.of(SaslKeys.MECHANISMS.stream().map(ListenerKeyName::lower)
                        .filter(mechanism -> keys.perMechanism().contains(key) && scope.endsWith("." + mechanism)).findAny()
                        .map(mechanism -> new ListenerKeyName(scope.substring(0, scope.length() - mechanism.length() - 1), mechanism, key))
                        .orElse(new ListenerKeyName(scope, null, key)));
            }
        }
        return Optional.empty();
    }

    /** Every name that can be set for this listener. */
    static List<String> all(String listener, ConfigKeys keys) {
        List<String> names = new ArrayList<>();
        keys.perListener().forEach(key -> names.add(new ListenerKeyName(listener, null, key).toString()));
        for (String mechanism : SaslKeys.MECHANISMS) {
            keys.perMechanism().forEach(key -> names.add(new ListenerKeyName(listener, mechanism, key).toString()));
        }
        return names;
    }

    @Override
    public String toString() {
        return PREFIX + lower(listener) + "." + (mechanism == null ? "" : lower(mechanism) + ".") + key;
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
