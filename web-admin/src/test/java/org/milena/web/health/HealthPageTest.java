package org.milena.web.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.BrokerStatus.Phase;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.HealthWarning.Code;

class HealthPageTest {

    @Test
    void startupPhasesAreTranslated() {
        assertThat(HealthPage.title(new Phase("housekeeping", 0, 1))).isEqualTo("Background tasks");
        assertThat(HealthPage.title(new Phase("new part", 0, 1))).as("a phase without a translation").isEqualTo("new part");
        assertThat(ResourceBundle.getBundle("org.milena.web.text.Health", Locale.KOREAN).getString("phase.listener")).isEqualTo("리스너");
    }

    @Test
    void everyWarningIsASentenceWithItsTopics() {
        for (Code code : Code.values()) {
            HealthWarning warning = new HealthWarning(code, "a.b, c");
            assertThat(HealthPage.isWarning(new Check(true, Map.of(), List.of(warning)))).isTrue();
            assertThat(HealthPage.describe(warning)).contains(" a.b, c").endsWith(".");
        }
        assertThat(HealthPage.isWarning(Check.up(Map.of("directories", "1")))).isFalse();
    }

    @Test
    void detailsAreLabelledExceptReasonAndDatabase() {
        assertThat(HealthPage.detail("database", "jdbc:h2:x")).isEqualTo("jdbc:h2:x");
        assertThat(HealthPage.detail("reason", "The disk failed")).isEqualTo("The disk failed");
        assertThat(HealthPage.detail("other", "1")).isEqualTo("other: 1");
    }
}
