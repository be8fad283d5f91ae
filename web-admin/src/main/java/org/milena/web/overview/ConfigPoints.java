package org.milena.web.overview;

import java.util.List;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.operation.ByBroker;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;

/** The overview's entries for the static configs that are probably not what the operator meant. */
final class ConfigPoints {

    private ConfigPoints() {
    }

    static ProblemList of(ByBroker<List<ConfigWarning>> warnings) {
        return ProblemList.of("config-warnings", warnings.rows((broker, own) -> own.stream().map(warning -> entry(broker, warning))).stream());
    }

    private static Point entry(int broker, ConfigWarning warning) {
        String cause = switch (warning.kind()) {
            case LITERAL_PATH, LITERAL_VALUE, REPEATED_KEY, NEEDS_OTHER_KEY -> text(warning.kind().name(), warning);
            case UNKNOWN_KEY -> text(warning.detail().isEmpty() ? "UNKNOWN_KEY" : "MISSPELLED_KEY", warning);
            default -> warning.text();
        };
        return new Point(Texts.of("Overview", "config", String.valueOf(broker), cause),
                CurrentUrl.of("broker-settings", "broker", String.valueOf(broker)), false);
    }

    private static String text(String key, ConfigWarning warning) {
        return Texts.of("Overview", "config." + key, warning.key(), warning.place(), warning.detail());
    }
}
