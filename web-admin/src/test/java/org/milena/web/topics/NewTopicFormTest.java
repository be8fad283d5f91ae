package org.milena.web.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.TopicOperations.TopicDefaults;

/** The configs that the form for a new topic sends to the broker. */
class NewTopicFormTest {

    private final NewTopicForm form = new NewTopicForm();

    @Test
    void theCloneOfAQueueDoesNotWaitForTheGroupOfTheOriginal() {
        NewTopicForm clone = new NewTopicForm();
        clone.fill(Map.of("milena.jms.destination", "queue", "milena.retention.groups", "orders", "milena.jms.body.type", "text"));
        assertThat(clone.getJmsKind()).isEqualTo("queue");
        assertThat(clone.configs()).isEqualTo(Map.of("milena.jms.body.type", "text"));
    }

    @Test
    void tieredStorageHasItsOwnFields() {
        form.setTiered(true);
        form.setLocalTime("1 h");
        form.setLocalSize("unlimited");
        Map<String, String> configs = Map.of("remote.storage.enable", "true", "local.retention.ms", "3600000", "local.retention.bytes", "-1");
        assertThat(form.configs()).isEqualTo(configs);

        NewTopicForm clone = new NewTopicForm();
        clone.fill(configs);
        assertThat(clone.getOthers()).isEmpty();
        assertThat(clone.configs()).isEqualTo(configs);
        assertThat(NewTopicForm.describe(Map.of("local.retention.ms", "-2"))).isEqualTo("local.retention.ms = -2 (same as retention.ms)");
    }

    @Test
    void anUntouchedFormSetsNothing() {
        assertThat(form.configs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cleanup.policy=compact,delete\r\nretention.ms = 1 d 12 h # a comment\n\n# another",
        "cleanup.policy: compact, delete\n- retention.ms: \"129600000\"",
        "--config cleanup.policy=compact,delete \\\n  --config 'retention.ms=36h'",
        "--add-config cleanup.policy=[compact,delete],retention.ms=129600000",
        "{\"cleanup.policy\": \"compact,delete\", \"retention.ms\": 129600000}",
        "{\n  \"cleanup.policy\": \"compact,delete\",\n  \"retention.ms\": \"129,600,000\"\n}",
        "CLEANUP.POLICY=Compact,Delete; retention.ms=36 h; retention.ms=129600000"})
    void readsOtherConfigsInTheUsualNotations(String typed) {
        form.setOthers(typed);
        assertThat(form.configs()).isEqualTo(Map.of("cleanup.policy", "compact,delete", "retention.ms", "129600000"));
    }

    @Test
    void refusesContradictionsAndUnreadableLines() {
        form.setTime("7 days");
        form.setOthers("retention.ms=604800000");
        assertThat(form.configs()).isEqualTo(Map.of("retention.ms", "604800000"));
        form.setOthers("retention.ms=-1");
        assertThatThrownBy(form::configs).hasMessageStartingWith("retention.ms is set twice, to -1 (forever) and to 604800000 (7 d).");
        form.setOthers("segment.ms=1 h\nsegment.ms=2 h");
        assertThatThrownBy(form::configs).hasMessageStartingWith("segment.ms is set twice");
        form.setOthers("segment.ms 1000");
        assertThatThrownBy(form::configs).hasMessageStartingWith("Cannot read \"segment.ms 1000\"");
    }

    @Test
    void aCloneHasExactlyTheOverridesOfTheOriginal() {
        for (Map<String, String> overrides : List.of(
                Map.of("cleanup.policy", "compact", "retention.ms", "129600001", "retention.bytes", "-1", "max.message.bytes", "2000000"),
                Map.of("cleanup.policy", "delete,compact", "retention.ms", "-1", "retention.bytes", "7", "min.cleanable.dirty.ratio", "0.01"),
                Map.of("cleanup.policy", "", "retention.bytes", "-5", "leader.replication.throttled.replicas", "0:1,1:2"))) {
            NewTopicForm clone = new NewTopicForm();
            clone.fill(overrides);
            assertThat(clone.configs()).isEqualTo(overrides);
        }
    }

    @Test
    void warningsTakeTheDefaultsIntoAccount() {
        TopicDefaults defaults = new TopicDefaults(1, 3, Map.of("cleanup.policy", "delete", "min.insync.replicas", "2"), true);
        assertThat(NewTopicForm.warnings(Map.of(), -1, defaults)).isEmpty();
        assertThat(NewTopicForm.warnings(Map.of(), 2, defaults)).singleElement().asString().contains("all 2 replicas");
        assertThat(NewTopicForm.warnings(Map.of("min.insync.replicas", "3"), -1, defaults)).singleElement().asString().contains("all 3 replicas");
    }
}
