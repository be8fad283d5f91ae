package org.milena.web.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.web.topics.BulkJob.Status.DONE;
import static org.milena.web.topics.BulkJob.Status.FAILED;
import static org.milena.web.topics.BulkJob.Status.READY;
import static org.milena.web.topics.BulkJob.Status.SKIPPED;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.web.page.Await;
import org.milena.web.topics.BulkJob.Action;
import org.milena.web.topics.BulkJob.Item;

/** Bulk actions against a real broker, by an operator who is limited to the prefix {@code shop.}. */
class BulkActionsTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final Instant WRITTEN = Instant.now();

    private static EmbeddedBroker broker;
    private static TopicOperations topics;
    private static RecordOperations records;

    private final BulkActions actions = actionsOf("shop");

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory);
        topics = broker.broker().operations().topics();
        records = broker.broker().operations().records();
        broker.broker().access().users().save(ADMIN, new User("shop", Role.OPERATOR, List.of("shop."), List.of(), false));
        broker.broker().access().users().save(ADMIN, new User("viewer", Role.VIEWER, List.of(), List.of(), false));
        create("billing", Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** Two days after the messages were written. */
    private static BulkActions actionsOf(String user) {
        return new BulkActions(topics, records, new Caller(user, Caller.Origin.CONSOLE, null), WRITTEN.plus(Duration.ofDays(2)));
    }

    /** With one message in each of two partitions. */
    private static void create(String topic, Map<String, String> configs) {
        Await.result(topics.create(ADMIN, new NewTopic(topic, 2, 1, configs)));
        send(topic, 0);
        send(topic, 1);
    }

    private static void send(String topic, int partition) {
        Await.result(records.send(ADMIN, topic, new NewRecord(partition, WRITTEN, new byte[1], new byte[1], List.of())));
    }

    private static BulkJob job(Action action, String... names) {
        return BulkJob.selected(action, List.of(names));
    }

    private static List<String> overrides(String topic) {
        return Await.result(topics.settings(ADMIN, topic)).stream().filter(ConfigEffects::isOverride).map(Setting::value).toList();
    }

    @Test
    void deletesOnlyPermittedTopicsThatAreStillTheSame() {
        create("shop.old", Map.of());
        create("shop.recreated", Map.of());
        BulkJob plan = actions.plan(job(Action.DELETE, "billing", "shop.missing", "shop.recreated", "shop.old"));
        assertThat(plan.items()).extracting(Item::status).containsExactly(SKIPPED, SKIPPED, READY, READY);
        Await.result(topics.delete(ADMIN, "shop.recreated"));
        create("shop.recreated", Map.of());

        BulkJob result = actions.run(plan);

        assertThat(result.items()).extracting(Item::status).containsExactly(SKIPPED, SKIPPED, FAILED, DONE);
        assertThat(broker.broker().metadata().image().topicsByName()).containsKeys("billing", "shop.recreated").doesNotContainKey("shop.old");
        assertThat(actions.run(result)).as("a repeated request").isSameAs(result);
    }

    @Test
    void thePlanChecksTheRightsOnEachTopic() {
        for (Action action : Action.values()) {
            assertThat(actionsOf("viewer").plan(job(action, "billing").withConfig("retention.ms", "-1")).items()).singleElement()
                    .extracting(Item::status).isEqualTo(SKIPPED);
        }
    }

    @Test
    void emptyingSkipsCompactedTopicsAndKeepsLaterMessages() {
        create("shop.events", Map.of("cleanup.policy", "compact,delete"));
        create("shop.state", Map.of("cleanup.policy", "compact"));
        BulkJob plan = actions.plan(job(Action.EMPTY, "shop.events", "shop.state"));
        assertThat(plan.items().get(0).detail()).isEqualTo("Messages: 2.");
        assertThat(plan.items().get(1).detail()).contains("cleanup.policy=compact");
        send("shop.events", 0);

        assertThat(actions.run(plan).items()).extracting(Item::status).containsExactly(DONE, SKIPPED);
        assertThat(Await.result(topics.summary(ADMIN, "shop.events")).messages()).isOne();
    }

    @Test
    void aConfigIsValidatedPerTopicThenSetAndReset() {
        create("shop.plain", Map.of());
        create("shop.lagging", Map.of("min.compaction.lag.ms", "9000"));
        BulkJob selection = job(Action.CONFIG, "shop.lagging", "shop.plain");
        BulkJob plan = actions.plan(selection.withConfig("max.compaction.lag.ms", "5000"));
        assertThat(plan.items()).extracting(Item::status).containsExactly(SKIPPED, READY);
        assertThat(plan.items().get(0).detail()).contains("min.compaction.lag.ms");
        assertThat(overrides("shop.plain")).as("after the preview").isEmpty();

        actions.run(plan);
        assertThat(overrides("shop.plain")).containsExactly("5000");
        actions.run(actions.plan(selection.withConfig("max.compaction.lag.ms", null)));
        assertThat(overrides("shop.plain")).isEmpty();
    }

    @Test
    void thePlanWarnsOfAMinIsrAboveTheReplicationFactor() {
        create("shop.single", Map.of());
        assertThat(actions.plan(job(Action.CONFIG, "shop.single").withConfig("min.insync.replicas", "2")).items().get(0).detail())
                .isEqualTo("1 → 2. min.insync.replicas is capped at the replication factor, 1.");
    }

    @Test
    void aPolicyThatActivatesTheRetentionCountsTheMessagesItDeletes() {
        create("shop.prices", Map.of("cleanup.policy", "compact", "retention.ms", "86400000"));
        assertThat(actions.plan(job(Action.CONFIG, "shop.prices").withConfig("cleanup.policy", null)).items().get(0).detail())
                .contains("compact → delete", "Compaction stops", "Messages older than 1 d: about 2.");
    }
}
