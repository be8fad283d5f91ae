package org.milena.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.ConfigDifferences;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RetentionKeys;
import org.milena.testing.Wait;

/** The hold that a restore puts on retention, and the changes of configs that end it. */
class HeldCleanupTest {

    private static final List<String> TOPICS = List.of("ledger", "scripted", "short");

    private static void set(Admin admin, String topic, Map<String, String> configs) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), configs.entrySet().stream()
                .map(config -> new AlterConfigOp(new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET)).toList()))
                .all().get();
    }

    private static List<String> held(BackupSite site) {
        return site.broker.broker().monitoring().backup().heldTopics();
    }

    @Test
    @Proves(RetentionKeys.CLEANUP_HELD)
    void recordsStayUntilTheirTopicIsReleased(@TempDir Path directory) throws Exception {
        try (BackupSite original = new BackupSite(directory.resolve("original"), directory.resolve("bucket"));
             BackupSite second = new BackupSite(directory.resolve("second"), directory.resolve("bucket"))) {
            original.configs.put("log.retention.ms", "-1");
            original.start();
            for (String topic : TOPICS) {
                original.createTopic(topic, 1, topic.equals("short") ? Map.of("retention.ms", "3600000") : Map.of());
                original.send(topic, "a");
            }
            original.awaitPoint();
            original.stop();
            second.configs.putAll(Map.of("log.retention.ms", "1", "log.retention.check.interval.ms", "10"));

            Snapshot point = second.restore(Selection.NEWEST, false);
            assertThat(ConfigDifferences.describe(point.catalog(), BrokerConfig.of(second.configs)))
                    .containsExactly("retention.ms was -1, and is 1 here, for ledger, scripted.");
            assertThat(held(second.start())).isEqualTo(TOPICS);

            try (Admin admin = second.admin()) {
                set(admin, "short", Map.of("retention.ms", "1"));
                set(admin, "scripted", Map.of("cleanup.policy", "delete", "retention.ms", "1", "retention.bytes", "-1"));
                Wait.until("the retention of the released topic", () -> second.committed("scripted").isEmpty());
                assertThat(held(second)).containsExactly("ledger", "short");
                assertThat(List.of("ledger", "short")).allSatisfy(topic -> assertThat(second.committed(topic)).containsExactly("a"));

                set(admin, "ledger", Map.of(RetentionKeys.CLEANUP_HELD, "false"));
                Wait.until("the retention of the released topic", () -> second.committed("ledger").isEmpty());
            }
        }
    }
}
