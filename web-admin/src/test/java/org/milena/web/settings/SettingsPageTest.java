package org.milena.web.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Setting;
import org.milena.web.brokers.BrokerSettings;
import org.milena.web.settings.SettingsPage.ConfigSection;

/** The grouping and descriptions of the config list. */
class SettingsPageTest {

    private static final List<String> COMMON = List.of("cleanup.policy", "retention.ms", "retention.bytes");

    @Test
    void commonConfigsComeFirstInAFixedOrder() {
        List<ConfigSection> groups = SettingsPage.grouped(settings("flush.ms", "delete.retention.ms", "retention.bytes", "retention.ms"), COMMON);
        assertThat(groups).extracting(ConfigSection::title).containsExactly("Common configs", "Other configs");
        assertThat(names(groups.get(0))).containsExactly("retention.ms", "retention.bytes");
        assertThat(names(groups.get(1))).as("in their original order").containsExactly("flush.ms", "delete.retention.ms");
    }

    @Test
    void anEmptyGroupIsOmitted() {
        assertThat(SettingsPage.grouped(settings("retention.ms"), COMMON)).extracting(ConfigSection::title).containsExactly("Common configs");
        assertThat(SettingsPage.grouped(settings("flush.ms"), COMMON)).extracting(ConfigSection::title).containsExactly("");
        assertThat(SettingsPage.grouped(List.of(), COMMON)).isEmpty();
    }

    @Test
    void brokerConfigsAreSearchedByWordsAndListedWithChangedOnesFirst() {
        SettingsPage page = new BrokerSettings();
        List<Setting> all = List.of(setting("log.dirs", "/data", "STATIC_BROKER_CONFIG"), setting("log.retention.bytes", "-1", "DEFAULT_CONFIG"),
                setting("log.retention.ms", "5000", "DYNAMIC_DEFAULT_BROKER_CONFIG"));

        List<ConfigSection> sections = page.sections(page.found(all, ""));
        assertThat(sections).extracting(ConfigSection::title).containsExactly("Changed from the default (2)", "At their default (1)");
        assertThat(names(sections.get(0))).containsExactly("log.retention.ms", "log.dirs");
        for (String search : List.of("ms retention", "KAFKA_LOG_RETENTION_MS", "log.retention.ms=5000", "5000")) {
            assertThat(page.found(all, search)).as(search).extracting(Setting::name).containsExactly("log.retention.ms");
        }
    }

    private static Setting setting(String name, String value, String source) {
        return new Setting(name, value, source, false, false, "STRING", null, null);
    }

    @Test
    void descriptionsAreShownWithoutTheirMarkup() {
        assertThat(SettingsPage.stripHtml("See <a href=\"https://x\">log compacted</a> topics, <code>a</code> and <listener>."))
                .isEqualTo("See log compacted topics, a and <listener>.");
    }

    private static List<Setting> settings(String... names) {
        return Stream.of(names).map(name -> new Setting(name, "1", "DEFAULT_CONFIG", false, false, "LONG", null, null)).toList();
    }

    private static List<String> names(ConfigSection group) {
        return group.entries().stream().map(Setting::name).toList();
    }
}
