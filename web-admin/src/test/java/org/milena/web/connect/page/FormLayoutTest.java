package org.milena.web.connect.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.web.connect.ConfigKey;
import org.milena.web.connect.page.FormLayout.Field;
import org.milena.web.connect.page.FormLayout.Group;
import org.milena.web.connect.page.FormLayout.Input;
import org.milena.web.page.InputException;

class FormLayoutTest {

    @Test
    void requiredKeysComeFirstAndOnlyGroupsWithValuesOrErrorsAreOpen() {
        List<Group> groups = layout(Map.of("name", "c", "retries", "3", "consumer.override.x", "1"),
                key("name", "STRING", true, "Common"), key("retries", "INT", false, "Errors"), key("batch", "INT", false, "Tuning"),
                key("mode", "STRING", false, "Snapshot").withErrors(List.of("wrong")), key("host", "STRING", true, "Connection"));
        assertThat(groups).extracting(Group::title, Group::isOpen, group -> group.fields().get(0).key().name()).containsExactly(
                tuple("Main keys", true, "host"), tuple("Errors", true, "retries"), tuple("Tuning", false, "batch"), tuple("Snapshot", true, "mode"),
                tuple("Keys that the plugin does not define", true, "consumer.override.x"));
    }

    @Test
    void everyValueGetsAnInputThatReturnsItUnchanged() {
        ConfigKey hidden = new ConfigKey("hidden", "STRING", false, false, "", "", "A", false, List.of(), List.of());
        Map<String, String> config = Map.of("flag", "true", "odd", "TRUE", "query", "a\nb", "hidden", "", "pass", "x", "file", "${file:/a:b}",
                "aws.secret.access.key", "y");
        List<Group> groups = layout(config, key("flag", "BOOLEAN", false, "A"), key("odd", "BOOLEAN", false, "A"), key("query", "STRING", false, "A"),
                hidden, key("pass", "PASSWORD", false, "A"), key("file", "PASSWORD", false, "A"));
        assertThat(groups).flatExtracting(Group::fields).extracting(field -> field.key().name(), Field::input, Field::isEmptyValue).containsExactly(
                tuple("flag", Input.BOOLEAN, false), tuple("odd", Input.TEXT, false), tuple("query", Input.LINES, false),
                tuple("hidden", Input.TEXT, true), tuple("pass", Input.PASSWORD, false), tuple("file", Input.TEXT, false),
                tuple("aws.secret.access.key", Input.PASSWORD, false));
        assertThat(layout(Map.of(), hidden)).isEmpty();
    }

    @Test
    void aConverterHasItsOwnGroupWithoutTheKeyThatTheWorkerSets() {
        List<Group> groups = layout(Map.of(), key("value.converter", "CLASS", false, "Common"),
                key("value.converter.converter.type", "STRING", true, ""), key("value.converter.url", "STRING", true, "Schemas"));
        assertThat(groups).extracting(Group::title).containsExactly("value.converter");
        assertThat(groups.get(0).fields()).extracting(field -> field.key().name()).containsExactly("value.converter", "value.converter.url");
    }

    @Test
    void aKeyThatIsDefinedTwiceKeepsAllItsErrors() {
        ConfigKey topics = key("topics", "LIST", false, "");
        assertThat(FormLayout.byName(List.of(topics.withErrors(List.of("a")), topics.withErrors(List.of("a", "b")))).get("topics").errors())
                .containsExactly("a", "b");
    }

    @Test
    void aPlaceholderIsNeverTakenForASecret() {
        TypedSecrets secrets = new TypedSecrets();
        String shown = secrets.keep("password", "hunter2");
        assertThat(shown).doesNotContain("hunter2");
        assertThat(secrets.resolve("password", shown)).isEqualTo("hunter2");
        assertThat(secrets.resolve("password", "new")).isEqualTo("new");
        assertThatThrownBy(() -> secrets.resolve("password", shown + "3")).isInstanceOf(InputException.class);
        assertThatThrownBy(() -> secrets.resolve("other", shown)).isInstanceOf(InputException.class);
    }

    private static List<Group> layout(Map<String, String> config, ConfigKey... keys) {
        return FormLayout.of(FormLayout.byName(List.of(keys)), config);
    }

    private static ConfigKey key(String name, String type, boolean required, String group) {
        return new ConfigKey(name, type, required, false, "", "", group, true, List.of(), List.of());
    }
}
