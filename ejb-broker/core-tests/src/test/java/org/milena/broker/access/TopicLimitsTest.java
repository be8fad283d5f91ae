package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.testing.EmbeddedBroker;

/** A limited operator cannot reach a forbidden topic through a group or a transaction with a permitted name. */
class TopicLimitsTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final Caller LIMITED = new Caller("Jürgen", Caller.Origin.REST, null);
    private static final NewOffset PERMITTED = new NewOffset("orders.new", 0, 0);
    private static final NewOffset FORBIDDEN = new NewOffset("bills", 0, 0);

    @TempDir
    static Path dir;
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() throws Exception {
        broker = EmbeddedBroker.start(dir);
        broker.broker().access().users().save(ANNA, new User(LIMITED.name(), Role.OPERATOR, List.of("orders."), List.of("주문."), false));
        for (NewOffset offset : List.of(PERMITTED, FORBIDDEN)) {
            get(broker.broker().operations().topics().create(ANNA, new NewTopic(offset.topic(), 1, 1, Map.of())));
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static void assertRefused(CompletionStage<?> operation) {
        assertThat(operation.toCompletableFuture()).failsWithin(60, TimeUnit.SECONDS).withThrowableThat().havingCause()
                .isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.error()).isEqualTo("TOPIC_AUTHORIZATION_FAILED"))
                .withMessageContaining("a topic that Jürgen may not use").withMessageNotContaining(FORBIDDEN.topic());
    }

    @Test
    void aGroupWithOffsetsInAForbiddenTopicIsProtected() throws Exception {
        GroupOperations groups = broker.broker().operations().groups();
        String group = "주문.Käufer";
        get(groups.setOffsets(ANNA, group, List.of(PERMITTED, FORBIDDEN), Members.NEW_GROUP));

        assertRefused(groups.delete(LIMITED, group));
        assertRefused(groups.removeMember(LIMITED, group, "member-1"));
        assertRefused(groups.setOffsets(LIMITED, group, List.of(PERMITTED), Members.REJOIN));
        get(groups.setOffsets(LIMITED, group, List.of(PERMITTED), Members.NONE));
        assertThat(get(groups.committedOffsets(ANNA, group))).hasSize(2);

        get(groups.forgetOffsets(ANNA, group, FORBIDDEN.topic()));
        get(groups.delete(LIMITED, group));
        assertThat(get(groups.committedOffsets(ANNA, group))).isEmpty();
    }

    @Test
    void aTransactionThatWritesToAForbiddenTopicIsProtected() throws Exception {
        TransactionOperations transactions = broker.broker().operations().transactions();
        String id = "주문.Zählung";
        try (Producer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", broker.bootstrap(), "transactional.id", id),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(FORBIDDEN.topic(), "5 €")).get();
            assertRefused(transactions.abort(LIMITED, id));
            producer.commitTransaction();

            producer.beginTransaction();
            producer.send(new ProducerRecord<>(PERMITTED.topic(), "Köln")).get();
            get(transactions.abort(LIMITED, id));
            assertThat(get(transactions.describe(ANNA, id)).state()).isNotEqualTo("Ongoing");
        }
    }
}
