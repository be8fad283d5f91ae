package org.milena.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.services.ServiceConfigs;
import org.milena.common.text.NearestName;

/** Finds the static config that an unknown key was probably meant to be. */
public final class NearestKey {

    private static final String PREFIX = "milena.";
    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.([^.]+)\\..+");

    private NearestKey() {
    }

    /** For the key of a topic or a group, this is the broker's key for its default. */
    public static Optional<String> of(String name) {
        ConfigKey other = Optional.ofNullable(TopicKeys.KEYS.get(name)).orElse(GroupKeys.KEYS.get(name));
        if (other != null) {
            return other.synonyms().stream().findFirst();
        }
        List<String> known = new ArrayList<>(BrokerKeys.KEYS.all().keySet());
        if (name.startsWith(PREFIX)) {
            known.replaceAll(key -> key.startsWith(PREFIX) ? key : PREFIX + key);
        }
        known.addAll(ServiceConfigs.CONNECT.names());
        known.addAll(ServiceConfigs.SQL.names());
        Matcher listener = OF_LISTENER.matcher(name);
        if (listener.matches()) {
            known.addAll(ListenerKeyName.all(listener.group(1), BrokerKeys.KEYS));
        }
        return NearestName.of(name, known);
    }

    /**
     * For a key that is ignored because it begins like one of {@link KeysWithoutEffect}. Only a single typo counts, because Kafka has such keys that
     * differ from Milena's by two characters: min and max.
     */
    public static Optional<String> ofIgnored(String name) {
        return BrokerKeys.KEYS.contains(name) ? Optional.empty() : NearestName.within(1, name, BrokerKeys.KEYS.all().keySet());
    }
}
