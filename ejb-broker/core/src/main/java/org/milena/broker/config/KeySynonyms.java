package org.milena.broker.config;

import java.util.List;
import java.util.stream.Stream;
import org.milena.common.config.ConfigKey;

/** Groups of broker config keys that set the same value, under another name or in another unit. Each group is in order of precedence. */
public final class KeySynonyms {

    private static final List<List<String>> GROUPS = Stream.concat(
            Stream.of(List.of("node.id", "broker.id"), List.of("log.dirs", "log.dir")),
            TopicKeys.KEYS.all().values().stream().map(ConfigKey::synonyms).filter(synonyms -> synonyms.size() > 1)).toList();

    private KeySynonyms() {
    }

    /** Returns {@code name} and its synonyms, in order of precedence. Most keys have no synonym. */
    public static List<String> of(String name) {
        return GROUPS.stream().filter(group -> group.contains(name)).findFirst().orElse(List.of(name));
    }
}
