package org.milena.broker.api;

import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A check's data with its codes. A third component of the released {@link BrokerStatus.Check} would break record patterns. */
final class WarningData extends AbstractMap<String, String> {

    private final Map<String, String> texts;
    private final List<HealthWarning> warnings;

    WarningData(Map<String, String> texts, List<HealthWarning> warnings) {
        this.texts = texts;
        this.warnings = warnings;
    }

    List<HealthWarning> warnings() {
        return warnings;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return texts.entrySet();
    }
}
