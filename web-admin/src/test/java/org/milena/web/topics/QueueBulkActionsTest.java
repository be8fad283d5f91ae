package org.milena.web.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.QueueOverviews.Queue;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;
import org.milena.web.FacesRequest;
import org.milena.web.page.Await;
import org.milena.web.topics.BulkJob.Action;
import org.milena.web.topics.BulkJob.Item;
import org.milena.web.topics.BulkJob.Status;
import org.milena.web.topics.BulkJob.Subject;

/** Bulk actions on queues against a real broker. */
@ExtendWith(FacesRequest.Extension.class)
class QueueBulkActionsTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, null);

    private static EmbeddedBroker broker;
    private static Operations operations;

    private final QueueBulkActions actions = actionsOf(ADMIN);

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory);
        operations = broker.broker().operations();
        broker.broker().access().users().save(ADMIN, new User("viewer", Role.VIEWER, List.of(), List.of(), false));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void beginRequest() {
        FacesRequest.begin("/milena/queue-bulk", Locale.ENGLISH);
    }

    private static QueueBulkActions actionsOf(Caller caller) {
        BulkActions topicActions = new BulkActions(operations.topics(), operations.records(), caller, Instant.now());
        return new QueueBulkActions(operations.queues(), operations.groups(), operations.shareGroups(), topicActions, caller);
    }

    /** Creates a JMS queue with one message and these share groups, and returns its topic. */
    private static String create(String queue, String... groups) {
        String topic = Await.result(operations.jms().create(ADMIN, true, new NewTopic(queue, 1, 1, Map.of()))).topic();
        Await.result(operations.records().send(ADMIN, topic, new NewRecord(0, Instant.now(), new byte[1], new byte[1], List.of())));
        for (String group : groups) {
            Await.result(operations.shareGroups().create(ADMIN, group, List.of(new NewOffset(topic, 0, 0))));
        }
        return topic;
    }

    private static BulkJob job(Action action, String... ids) {
        return BulkJob.selected(Subject.QUEUES, action, List.of(ids));
    }

    /** Waits until the coordinators have reported every queue, which a busy machine can delay. */
    private BulkJob plan(BulkJob job, Status... expected) {
        return Wait.forValue("the plan", () -> actions.plan(job), plan -> statuses(plan).equals(List.of(expected)));
    }

    /** Repeats the items that failed, which a late response of a coordinator causes. */
    private void run(BulkJob plan) {
        for (Item item : plan.items().stream().filter(each -> each.status() == Status.READY).toList()) {
            BulkJob single = plan.withItems(plan.stage(), List.of(item));
            Wait.forValue("the run", () -> actions.run(single), result -> result.count(Status.DONE) == 1);
        }
    }

    private static List<Status> statuses(BulkJob job) {
        return job.items().stream().map(Item::status).toList();
    }

    private static long startOffset(String group) {
        List<Progress> progress = Await.result(operations.groups().progress(ADMIN, group));
        return progress.get(0).offset();
    }

    private static long firstOffset(String topic) {
        return Await.result(operations.records().offsets(ADMIN, topic, 0)).first();
    }

    private static Queue describe(String id) {
        return Await.result(operations.queues().describe(ADMIN, id));
    }

    @Test
    void emptyingKeepsTheMessagesOfOtherGroups() {
        create("used", "used", "used-audit");
        create("unused");
        BulkJob plan = plan(job(Action.EMPTY, "used", "unused", "missing"), Status.READY, Status.READY, Status.SKIPPED);
        assertThat(startOffset("used")).isZero();

        run(plan);
        assertThat(startOffset("used")).isOne();
        assertThat(startOffset("used-audit")).isZero();
        assertThat(firstOffset("used")).isZero();
        assertThat(firstOffset("unused")).isOne();
    }

    @Test
    void onlyAJmsQueueIsDeletedWithItsTopic() {
        String queue = create("jms/old", "jms--u002Fold");
        create("kept", "kept-audit");
        BulkJob plan = plan(job(Action.DELETE, queue, "kept-audit"), Status.READY, Status.READY);

        run(plan);
        assertThat(operations.jms().destination(ADMIN, queue)).isEmpty();
        assertThat(operations.jms().destination(ADMIN, "kept")).isPresent();
        Wait.until("both groups are gone", () -> !describe(queue).hasGroup() && !describe("kept-audit").hasGroup());
    }

    @Test
    void aConsumerThatJoinsAfterThePreviewPreventsTheDeletion() {
        create("busy", "busy");
        BulkJob plan = plan(job(Action.DELETE, "busy"), Status.READY);
        Map<String, Object> config = Map.of("bootstrap.servers", broker.bootstrap(), "group.id", "busy");
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("busy"));
            Wait.until("the consumer has joined", () -> {
                consumer.poll(Duration.ofMillis(50));
                return describe("busy").consumers() == 1;
            });
            assertThat(statuses(actions.run(plan))).containsExactly(Status.FAILED);
            assertThat(statuses(actions.plan(job(Action.EMPTY, "busy")))).containsExactly(Status.SKIPPED);
        }
        assertThat(operations.jms().destination(ADMIN, "busy")).isPresent();
    }

    @Test
    void aConfigIsSetOnlyWhereItDiffers() {
        create("tuned", "tuned");
        BulkJob selection = job(Action.CONFIG, "tuned").withConfig("share.delivery.count.limit", "7");

        assertThat(statuses(actions.run(plan(selection, Status.READY)))).containsExactly(Status.DONE);
        assertThat(plan(selection, Status.SKIPPED).items().get(0).detail()).isEqualTo("The queue already has this value.");
    }

    @Test
    void aViewerChangesNothing() {
        create("guarded", "guarded");
        QueueBulkActions viewer = actionsOf(new Caller("viewer", Caller.Origin.CONSOLE, null));
        for (Action action : List.of(Action.EMPTY, Action.DELETE)) {
            assertThat(statuses(viewer.run(viewer.plan(job(action, "guarded"))))).doesNotContain(Status.DONE);
        }
        assertThat(startOffset("guarded")).isZero();
    }
}
