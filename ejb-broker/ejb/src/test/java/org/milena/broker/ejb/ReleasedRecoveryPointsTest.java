package org.milena.broker.ejb;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.ejb.ReleasedDataContract.ADDRESS;
import static org.milena.broker.ejb.ReleasedDataContract.ADMIN;
import static org.milena.broker.ejb.ReleasedDataContract.OPERATOR;
import static org.milena.broker.ejb.ReleasedDataContract.PATIENCE_S;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.ListQuery;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/**
 * Lists, verifies and restores the recovery points that a broker of release 0.5 wrote of the data of {@link H2Format6Test}. Between the early and
 * the late point, it appended to the topic {@code greetings}, deleted {@code again}, and restored {@code accounts} under a new name.
 */
@SecondTier
class ReleasedRecoveryPointsTest {

    private UpgradedBrokers brokers;

    @BeforeEach
    void unpack(@TempDir Path dir) throws IOException {
        brokers = new UpgradedBrokers("format-6-points.zip", dir);
    }

    @AfterEach
    void stop() {
        brokers.close();
    }

    @Test
    void thePointsAreListedAndIntact() throws IOException {
        assertThat(brokers.recover("backup", "list")).contains("has recovery points of these times", brokers.point("late"));
        assertThat(brokers.recover("backup", "verify")).contains(brokers.point("late") + " is intact", "4 users");
    }

    @Test
    void theNewestPointHasTheRecordsAndTheMetadata() throws Exception {
        assertThat(brokers.recover("restore")).contains("is restored to recovery point " + brokers.point("late"));
        brokers.start(1, Map.of());

        assertThat(values("greetings")).containsExactly("Köln 5 €", "after the early point");
        assertThat(values("segmented")).hasSize(2500);
        assertThat(values("accounts")).containsExactly("committed");
        assertThat(values("accounts-restored")).containsExactly("committed");
        assertThat(values("history")).as("a tiered topic").isEqualTo(IntStream.range(122, 260).mapToObj(i -> "h" + i).toList());
        assertThat(values("doubted")).isEmpty();
        Wait.untilAsserted("the prepared branch", () -> assertThat(waitingBranches()).extracting(WaitingBranch::xid, WaitingBranch::state)
                .containsExactly(tuple("131077:010203:0405", WaitingBranch.State.IN_DOUBT)));
        assertThat(brokers.first().access().users().login("jürgen", "Grüße 5 € 비밀", ADDRESS)).isEqualTo(OPERATOR);
        assertThat(brokers.first().access().users().loginByToken(brokers.token("permanent"), ADDRESS)).isEqualTo(OPERATOR);
        assertMetadata();
    }

    private void assertMetadata() throws Exception {
        assertThat(brokers.first().operations().acls().list(ADMIN, new ListQuery("", 0, 10)).toCompletableFuture().get(PATIENCE_S, SECONDS)
                .entries()).hasSize(3);
        ConfigResource accounts = new ConfigResource(ConfigResource.Type.TOPIC, "accounts");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
            assertThat(admin.listTopics().names().get(PATIENCE_S, SECONDS)).contains("codecs").doesNotContain("again");
            assertThat(admin.describeConfigs(List.of(accounts)).all().get(PATIENCE_S, SECONDS).get(accounts).get("max.message.bytes").value())
                    .isEqualTo("2000000");
            assertThat(admin.listConsumerGroupOffsets("classic").partitionsToOffsetAndMetadata().get(PATIENCE_S, SECONDS))
                    .containsEntry(new TopicPartition("codecs", 0), new OffsetAndMetadata(7, "of classic"));
        }
    }

    @Test
    void anEarlierPointLacksTheLaterChanges() throws IOException {
        brokers.recover("restore", "--point", brokers.point("early"));
        brokers.start(1, Map.of());

        assertThat(values("greetings")).containsExactly("Köln 5 €");
        assertThat(values("again")).containsExactly("of the second topic");
    }

    private List<String> values(String topic) {
        return brokers.read(topic).stream().map(ConsumerRecord::value).toList();
    }

    /** Empty while a coordinator is loading. */
    private List<WaitingBranch> waitingBranches() {
        return brokers.first().operations().transactions().waitingBranches(ADMIN).exceptionally(loading -> List.of()).toCompletableFuture().join();
    }
}
