package org.milena.broker.config;

import java.util.List;
import java.util.stream.Stream;
import org.milena.common.config.ConfigKey;

/** Broker keys that set the same thing, the strongest first: another name, another unit. */
public final class KeyFamilies {

    private static final List<List<String>> ALL = Stream.concat(
            Stream.of(List.of("node.id", "broker.id"), List.of("log.dirs", "log.dir")),
            TopicKeys.KEYS.all().values().stream().map(ConfigKey::synonyms).filter(synonyms -> synonyms.size() > 1)).toList();

    private KeyFamilies() {
    }

    /** All keys of which {@code name} is one; itself alone, mostly. */
    public static List<String> of(String name) {
        return ALL.stream().filter(family -> family.contains(name)).findFirst().orElse(List.of(name));
    }
}
