package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;

/** Tests that the audit log records the principal, the operation, and the old and new values of each change. */
class AuditedChangesTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, "192.0.2.7");

    @TempDir
    Path dir;

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static String format(Entry entry) {
        return entry.operation() + " " + entry.subject() + " [" + entry.before() + "] -> [" + entry.after() + "] " + entry.result();
    }

    @Test
    void eachEntryHasTheOldAndTheNewValue() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir)) {
            Operations operations = broker.broker().operations();
            get(operations.topics().create(ANNA, new TopicOperations.NewTopic("t", 1, 1, Map.of("retention.ms", "5"))));
            get(operations.topics().addPartitions(ANNA, "t", 2));
            Map<String, String> changes = new java.util.HashMap<>(Map.of("segment.ms", "7000"));
            changes.put("retention.ms", null);
            get(operations.topics().alterSettings(ANNA, "t", changes));
            get(operations.brokers().alterSettings(ANNA, 1, Map.of("max.connections", "5000")));
            for (int i = 0; i < 4; i++) {
                get(operations.records().send(ANNA, "t", new NewRecord(0, null, null, new byte[1], List.of())));
            }
            get(operations.groups().setOffsets(ANNA, "g", List.of(new NewOffset("t", 0, 3)), Members.NEW_GROUP));
            get(operations.groups().setOffsets(ANNA, "g", List.of(new NewOffset("t", 0, 4)), Members.NONE));
            get(operations.groups().forgetOffsets(ANNA, "g", "t"));
            get(operations.records().deleteBefore(ANNA, "t", 0, 0));
            operations.topics().create(ANNA, new TopicOperations.NewTopic("t", 1, 1, Map.of())).toCompletableFuture()
                    .exceptionally(refused -> null).get();
            get(operations.topics().delete(ANNA, "t"));
            try (Admin admin = Admin.create(broker.properties())) {
                admin.createTopics(List.of(new NewTopic("by-client", 1, (short) 1))).all().get();
            }
            List<Entry> entries = broker.broker().access().trail().search(ANNA, new Query("", null, null, Long.MAX_VALUE, 100));
            assertThat(entries.stream().map(AuditedChangesTest::format)).containsExactly(
                    "CreateTopics by-client [null] -> [partitions=1] done",
                    "DeleteTopics t [partitions=2, segment.ms=7000] -> [null] done",
                    "CreateTopics t [null] -> [partitions=1] TOPIC_ALREADY_EXISTS",
                    "DeleteRecords t-0 [0] -> [0] done",
                    "OffsetDelete t-1 of group g [null] -> [null] done",
                    "OffsetDelete t-0 of group g [4] -> [null] done",
                    "ResetGroupOffsets t-0 of group g [3] -> [4] done",
                    "ResetGroupOffsets t-0 of group g [null] -> [3] done",
                    "Produce t-0 [null] -> [offset 3] done", "Produce t-0 [null] -> [offset 2] done",
                    "Produce t-0 [null] -> [offset 1] done", "Produce t-0 [null] -> [offset 0] done",
                    "IncrementalAlterConfigs broker 1 [max.connections=(default)] -> [max.connections=5000] done",
                    "IncrementalAlterConfigs topic t [retention.ms=5, segment.ms=(default)] -> [retention.ms=(default), segment.ms=7000] done",
                    "CreatePartitions t [partitions=1] -> [partitions=2] done",
                    "CreateTopics t [null] -> [partitions=1, retention.ms=5] done");
            assertThat(entries.get(0)).extracting(Entry::user, Entry::origin, Entry::address).containsExactly("ANONYMOUS", "PLAINTEXT", "127.0.0.1");
            assertThat(entries.get(1)).extracting(Entry::user, Entry::origin, Entry::address).containsExactly("anna", "rest", "192.0.2.7");
        }
    }
}
