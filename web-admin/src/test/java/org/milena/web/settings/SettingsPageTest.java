package org.milena.web.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Setting;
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
