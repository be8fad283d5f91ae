package org.milena.web.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;

/** The estimate of what a size limit deletes. */
class ConfigEffectsTest {

    private static final long MB = 1_000_000;

    @Test
    void jmsConfigsNameTheirEffectOnClients() {
        assertThat(ConfigEffects.ofJms("milena.jms.destination", "queue").get(0)).contains("only as a queue");
        assertThat(ConfigEffects.ofJms("milena.jms.destination", "").get(0)).contains("receivers of that queue fail");
        assertThat(ConfigEffects.ofJms("milena.jms.body.type", "text").get(0)).contains("as TextMessage");
        assertThat(ConfigEffects.ofJms("milena.jms.expiry.topic", null).get(0)).contains("are discarded");
        assertThat(ConfigEffects.ofJms("retention.ms", "1")).isEmpty();
    }

    @Test
    void aSizeLimitPromisesOnlyWholeSegments() {
        assertThat(ConfigEffects.ofSize(topic(362 * MB, 9), 10 * MB, 1000 * MB)).startsWith("Messages may be deleted").contains("up to 1.0 GB");
        assertThat(ConfigEffects.ofSize(topic(362 * MB, 9), 10 * MB, 100 * MB)).startsWith("At least 32 MB will be deleted");
        assertThat(ConfigEffects.ofSize(topic(29 * MB, 9), 0, 1000 * MB)).startsWith("All current messages will be deleted");
    }

    @Test
    void nothingIsDeletedOnlyIfNoPartitionCanExceedTheLimit() {
        assertThat(ConfigEffects.ofSize(topic(10 * MB, 9), 10 * MB, MB)).contains("deletes nothing");
        assertThat(ConfigEffects.ofSize(topic(29 * MB, 9), 10 * MB, MB)).as("one partition may hold nearly all").startsWith("Messages may be");
        assertThat(ConfigEffects.ofSize(topic(0, -1), 10 * MB, MB)).startsWith("A partition is unavailable");
    }

    @Test
    void theSizeOfATieredTopicIncludesItsRemoteMessages() {
        TopicOverview tiered = topic(3 * MB, 9).withTiered(new Usage(3 * MB, 360 * MB, 362 * MB, 0, 0));
        assertThat(ConfigEffects.ofSize(tiered, 10 * MB, 100 * MB)).startsWith("At least 32 MB will be deleted");
        assertThat(Deletions.contents(tiered)).contains("362 MB");
        assertThat(ConfigEffects.ofSize(tiered.withTiered(new Usage(3 * MB, -1, -1, -1, -1)), 10 * MB, MB)).contains("unknown");
    }

    @Test
    void disablingTieredStorageWarnsOfWhatItDeletes() {
        String flag = "remote.log.delete.on.disable";
        Usage usage = new Usage(3 * MB, 360 * MB, 362 * MB, 0, 0);
        Map<String, String> disabled = Map.of(TieredEffects.ENABLE, "false", flag, "true");
        assertThat(TieredEffects.of(flag, Map.of(TieredEffects.ENABLE, "true", flag, "true"), usage).get(0)).startsWith("Nothing is deleted now");
        assertThat(TieredEffects.of(TieredEffects.ENABLE, disabled, usage).get(0)).contains("at least 359 MB, will be deleted permanently");
        assertThat(TieredEffects.of(flag, disabled, Usage.UNKNOWN).get(0)).contains("deleted permanently", "unknown");
        assertThat(TieredEffects.of(flag, disabled, null)).as("a topic without remote messages").isEmpty();
    }

    private static TopicOverview topic(long bytes, long messages) {
        return new TopicOverview("orders", "id", false, 3, 0, bytes, 0, 0, null, 0, List.of(), 0, messages, 1, 0);
    }
}
