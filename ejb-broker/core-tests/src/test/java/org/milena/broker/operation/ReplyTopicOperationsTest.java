package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.operation.OperationsFixture.ANNA;
import static org.milena.broker.operation.OperationsFixture.awaitLeader;
import static org.milena.broker.operation.OperationsFixture.get;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.jms.ReplyTopics;
import org.milena.testing.Wait;

/** A reply topic in the operations through which the console and the REST API browse, search, export, tail and replay records. */
class ReplyTopicOperationsTest {

    private static final Caller SERVER = new Caller("test", Caller.Origin.APPLICATION, null);
    private static final String TOPIC = ReplyTopics.of(new KafkaPrincipal("User", "shop"));
    private static final RecordQuery QUERY = new RecordQuery(TOPIC, 0, 0, 1, true);

    @ParameterizedTest
    @CsvSource({"off, true", "enforce, false"})
    void onlyAdministratorsReadTheRepliesOfAnotherUserUntilThatUserIsDeleted(String aclMode, boolean deletesTopics, @TempDir Path dir)
            throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("milena.acl.mode", aclMode,
                "delete.topic.enable", String.valueOf(deletesTopics), "offsets.topic.num.partitions", "1"))) {
            Operations operations = broker.broker().operations();
            RecordOperations records = operations.records();
            Users users = broker.broker().access().users();
            users.save(ANNA, new User("shop", Role.NONE, List.of(), List.of(), false));
            get(operations.topics().create(SERVER, new NewTopic(TOPIC, 1, 1, Map.of())));
            awaitLeader(() -> records.offsets(SERVER, TOPIC, 0));
            get(records.send(SERVER, TOPIC, new NewRecord(0, null, null, new byte[1], List.of())));
            get(operations.shareGroups().create(SERVER, "g", List.of(new NewOffset(TOPIC, 0, 0))));

            for (Role role : Role.values()) {
                users.save(ANNA, new User("kim-" + role, role, List.of(), List.of(), false));
                for (Caller.Origin origin : List.of(Caller.Origin.CONSOLE, Caller.Origin.REST)) {
                    Caller caller = new Caller("kim-" + role, origin, "192.0.2.2");
                    if (role == Role.ADMINISTRATOR) {
                        assertThat(get(records.read(caller, QUERY)).records()).hasSize(1);
                    } else {
                        assertCannotRead(operations, caller);
                    }
                }
            }

            users.delete(ANNA, "shop");
            if (deletesTopics) {
                Wait.until("the topic is deleted", () -> broker.broker().metadata().image().topic(TOPIC) == null);
            } else {
                assertThat(get(records.offsets(SERVER, TOPIC, 0)).first()).isEqualTo(1);
            }
        }
    }

    private static void assertCannotRead(Operations operations, Caller caller) throws Exception {
        ShareGroupOperations shares = operations.shareGroups();
        PartitionName partition = new PartitionName(TOPIC, 0);
        for (CompletionStage<?> read : List.of(operations.records().read(caller, QUERY), operations.records().readLarge(caller, TOPIC, 0, 0),
                shares.unfinishedRecords(caller, "g", partition, 0, 1), shares.moveToDeadLetters(caller, "g", partition, 0))) {
            assertThatThrownBy(() -> get(read), caller.toString()).cause()
                    .isInstanceOfSatisfying(OperationException.class, refusal -> assertThat(refusal.error()).endsWith("AUTHORIZATION_FAILED"));
        }
        assertThat(get(operations.records().readTogether(caller, List.of(QUERY)).exceptionally(refused -> Map.of()))).isEmpty();
    }
}
