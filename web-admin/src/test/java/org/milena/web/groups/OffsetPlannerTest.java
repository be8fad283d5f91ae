package org.milena.web.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;
import org.milena.web.page.Await;

/** A group at offset 1 of a partition with records at 0 and 4, an aborted one at 2, and markers at 1, 3 and 5. */
class OffsetPlannerTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);

    private static EmbeddedBroker broker;
    private static OffsetPlanner planner;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        broker = EmbeddedBroker.start(directory);
        Operations operations = broker.broker().operations();
        Await.result(operations.topics().create(ANNA, new NewTopic("orders", 1, 1, Map.of())));
        try (KafkaProducer<String, String> producer =
                     new KafkaProducer<>(broker.properties("transactional.id", "shop"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(producer::commitTransaction, producer::abortTransaction, producer::commitTransaction)) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "x"));
                producer.flush();
                end.run();
            }
        }
        Wait.until("the last marker", () -> Await.result(operations.records().offsets(ANNA, "orders", 0)).stableEnd() == 6);
        Await.result(operations.groups().setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 0, 1)), Members.NEW_GROUP));
        planner = new OffsetPlanner(operations.groups(), operations.records(), ANNA, "billing");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static List<OffsetRow> plan(String strategy, String field, boolean keepFields) {
        OffsetRow row = planner.rows(List.of(new PartitionName("orders", 0))).get(0).selected(field);
        return planner.plan(List.of(row), new Target(strategy, "", "", "unknown-group"), keepFields);
    }

    @Test
    void theTargetDecidesUnlessTheFieldShowsItsPreview() {
        assertThat(plan("latest", "1", false).get(0).after()).isEqualTo(6);
        assertThat(plan("latest", "", true).get(0).after()).isEqualTo(6);
        OffsetRow previewed = plan("latest", "4", true).get(0);
        assertThat(List.of(previewed.before(), previewed.after(), previewed.distance(), previewed.lag())).containsExactly(1L, 4L, 3L, 2L);
    }

    @Test
    void skippingPassesTheNextRecordAndNotOnlyAMarker() {
        assertThat(plan(Target.SKIP, "", false).get(0).after()).isEqualTo(5);
    }

    @Test
    void anOffsetOutsideTheLogIsAdjustedAndNamed() {
        assertThat(OffsetPlanner.adjusted(plan(Target.MANUAL, "1,000", false))).containsExactly("orders-0 → 6");
    }

    @Test
    void aPartitionWithoutANewOffsetIsNotOmittedSilently() {
        assertThatThrownBy(() -> OffsetPlanner.offsets(plan("group", "", false)))
                .hasMessageContaining("no committed offset to shift or copy for orders-0");
    }
}
