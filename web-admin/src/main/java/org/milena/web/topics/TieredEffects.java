package org.milena.web.topics;

import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** Explains a change of a topic's configs for tiered storage. Above all, it warns before remote records are deleted. */
final class TieredEffects {

    static final String ENABLE = "remote.storage.enable";
    static final String LOCAL_TIME = "local.retention.ms";
    static final String LOCAL_SIZE = "local.retention.bytes";

    private static final String COPY_DISABLE = "remote.log.copy.disable";
    private static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    private TieredEffects() {
    }

    /**
     * @param name  the config that changes
     * @param after all configs after the change
     * @param usage null unless the topic is tiered before the change
     */
    static List<String> of(String name, Map<String, String> after, Usage usage) {
        boolean isEnabled = isSet(after, ENABLE);
        if (usage != null && !isEnabled && isSet(after, DELETE_ON_DISABLE) && (name.equals(ENABLE) || name.equals(DELETE_ON_DISABLE))) {
            return List.of(usage.totalBytes() < 0 ? Texts.of("Tiered", "effect.disable.unknown")
                    : Texts.of("Tiered", "effect.disable", Format.bytes(usage.totalBytes() - usage.localBytes())));
        }
        String key = switch (name) {
            case ENABLE -> isEnabled && usage == null ? "effect.enable" : null;
            case DELETE_ON_DISABLE -> isEnabled && isSet(after, name) ? "effect.delete.on.disable" : null;
            case COPY_DISABLE -> isEnabled && isSet(after, name) ? "effect.copy.disable" : null;
            case LOCAL_TIME, LOCAL_SIZE -> isEnabled ? "effect.local" : "effect.local.ignored";
            default -> null;
        };
        return key == null ? List.of() : List.of(Texts.of("Tiered", key));
    }

    static boolean isSet(Map<String, String> configs, String name) {
        return configs.get(name) != null && Boolean.parseBoolean(configs.get(name).strip());
    }
}
