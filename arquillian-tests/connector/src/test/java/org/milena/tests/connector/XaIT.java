package org.milena.tests.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Recovery;

/**
 * A topic and a database in one JTA transaction, in an application beside the broker: both or neither, also when the server is halted at whatever
 * point of the protocol. Each transaction has a further branch over SASL_SSL, with container-managed sign-on ({@link SignedOnPool}).
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class XaIT {

    private static final boolean LONG = Seeds.isLongRun();
    private static final String HELD = "queued-held";

    private static AccountsApplication accounts;
    private static AppServer server;

    @BeforeAll
    static void start() throws Exception {
        accounts = new AccountsApplication("xa");
        server = accounts.server;
        accounts.addSignedOnPool();
        accounts.install();
    }

    @AfterAll
    static void stop() throws Exception {
        if (accounts != null) {
            accounts.close();
        }
    }

    /** Runs before any HTTP request, which a thread of the server might keep. */
    @Test
    @Order(0)
    void anUndeployedApplicationLeavesNothing() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "Payara needs the configuration of UndeployIT");
        try {
            UndeployIT.assertUndeploymentLeavesNothing(accounts, "first");
        } finally {
            accounts.deploy(false); // Otherwise each later test would wait for the application.
        }
    }

    static Stream<Arguments> pointsOfADelivery() {
        Stream<Arguments> few = Stream.of(Arguments.of("commit", 0, "topic"));
        return !LONG ? few : Stream.concat(few, Stream.of(Arguments.of("prepare", 0, "topic"), Arguments.of("prepare", 2, "topic"),
                Arguments.of("commit", 1, "topic"), Arguments.of("commit", 1, "database"), Arguments.of("commit", 2, "topic")));
    }

    private static List<String> read(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", server.bootstrap(),
                "isolation.level", "read_committed"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Wait.until("the end of " + partition, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(r -> values.add(r.value()));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }

    private static List<String> rows() throws IOException, InterruptedException {
        HttpResponse<String> answer = accounts.call("rows");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body().lines().toList();
    }

    /** Nothing is open, prepared, or being ended, and so nothing hides records from those who read committed ones. */
    private static boolean nothingIsOpen() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            Collection<TransactionListing> all = admin.listTransactions().all().get();
            return all.stream().allMatch(each -> List.of(TransactionState.EMPTY, TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT)
                    .contains(each.state()));
        }
    }

    private static void assertBoth(String id, boolean there) throws Exception {
        server.await("the end of all transactions", XaIT::nothingIsOpen);
        List<String> rows = rows();
        List<String> records = read(Accounts.TOPIC);
        assertThat(rows.contains(id)).as("row %s of %s", id, rows).isEqualTo(there);
        assertThat(records.stream().filter(id::equals).count()).as("record %s of %s", id, records).isEqualTo(there ? 1 : 0);
        assertThat(new TreeSet<>(records)).as("records are rows").isEqualTo(new TreeSet<>(rows));
        assertThat(read(Accounts.COPIES)).as("records of the signed-on pool").isEqualTo(records);
    }

    @ParameterizedTest
    @Order(1)
    @CsvSource({"commit, topic", "commit, database", "rollback, topic", "rollback, database", "throw, topic", "throw, database"})
    void bothOrNeither(String end, String first) throws Exception {
        accounts.awaitReady();
        String id = end + "-" + first;
        HttpResponse<String> answer = accounts.call("id=" + id + "&end=" + end + "&first=" + first);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(end.equals("throw") ? 503 : 200);
        assertBoth(id, end.equals("commit"));
    }

    /** The row can't be committed without its record, even if the bean goes on as if nothing had happened. */
    @Test
    @Order(2)
    void aSendThatFailsRollsTheDatabaseBack() throws Exception {
        accounts.awaitReady();
        accounts.call("id=refused&end=refused");
        assertBoth("refused", false);
    }

    /**
     * Before the transaction manager has written its log, everything is rolled back; after that, everything is committed. The resource that halts
     * the server is asked before, between or after the other two.
     */
    @ParameterizedTest
    @Order(3)
    @LongRun
    @CsvSource({"prepare, 0, topic", "prepare, 1, topic", "prepare, 1, database", "prepare, 2, topic",
        "commit, 0, topic", "commit, 1, topic", "commit, 1, database", "commit, 2, topic"})
    void afterTheServerWasHalted(String when, int at, String first) throws Exception {
        accounts.useBookings(false);
        String id = "halted-" + when + "-" + at + "-" + first;
        try {
            HttpResponse<String> answer = accounts.call("id=" + id + "&end=commit&first=" + first + "&halt=" + when + "&at=" + at);
            throw new AssertionError("The server has survived: " + answer.statusCode() + " " + answer.body());
        } catch (IOException noAnswer) {
            server.awaitExit();
        }
        accounts.start();
        server.await("recovery of " + id, () -> nothingIsOpen() && rows().contains(id) == when.equals("commit"));
        assertBoth(id, when.equals("commit"));
    }

    /**
     * One crash catches four transactions at different points. The application has no message-driven bean, so recovery reaches the broker only
     * through the connection factories.
     */
    @Test
    @Order(3)
    void recoveryCommitsWhatWasDecidedAndRollsBackTheRest() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "Payara makes one recovery pass, in which H2 does not end several branches");
        accounts.useBookings(false);
        hold("all-prepared", "topic", Halt.HOLD, 2);
        hold("none-committed", "topic", Halt.HOLD_COMMIT, 0);
        hold("row-committed", "database", Halt.HOLD_COMMIT, 1);
        hold("record-committed", "topic", Halt.HOLD_COMMIT, 1);
        List<String> decided = List.of("none-committed", "row-committed", "record-committed");
        assertThat(Recovery.decisions(server)).hasSizeGreaterThanOrEqualTo(decided.size());
        assertThat(rows()).contains("row-committed").doesNotContain("none-committed", "record-committed");

        server.kill();
        accounts.start();
        server.await("recovery of " + decided, () -> nothingIsOpen() && rows().containsAll(decided));
        assertBoth("all-prepared", false);
        assertThat(read(Accounts.TOPIC)).containsOnlyOnceElementsOf(decided);
    }

    /** Returns when the transaction has stopped at that point. Its request ends with the server. */
    private static void hold(String id, String first, String when, int at) throws Exception {
        long before = held();
        var request = new FutureTask<>(() -> accounts.call("id=" + id + "&end=commit&first=" + first + "&halt=" + when + "&at=" + at));
        new Thread(request, id).start();
        server.await("the hold of " + id, () -> request.isDone() || held() > before);
        if (request.isDone()) {
            throw new AssertionError(id + " was not held: " + request.get().body());
        }
    }

    private static long held() throws IOException {
        return server.log().stream().filter(line -> line.contains(Halt.HOLDING)).count();
    }

    /** Live ones after a full collection, over all class loaders. */
    private static long adapters() throws Exception {
        return server.instances("org.milena.connector.ra.MilenaResourceAdapter");
    }

    /** WildFly's recovery manager lets go of it. Payara's keeps what it has recovered with until the server stops (docs/internals/threads.md). */
    @Test
    @Order(4)
    void theApplicationMayGoAndComeBack() throws Exception {
        assertThat(adapters()).isPositive();
        accounts.undeploy();
        if (AppServer.isWildFly()) {
            server.await("the end of the application's class loader", () -> adapters() == 0);
        }
        accounts.deploy(true);
        HttpResponse<String> answer = accounts.call("id=back&end=commit&first=topic");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(rows()).contains("back");
    }

    private static boolean allIsDelivered() throws Exception {
        TopicPartition bookings = new TopicPartition(Bookings.TOPIC, 0);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            OffsetAndMetadata group = admin.listConsumerGroupOffsets(Bookings.TOPIC).partitionsToOffsetAndMetadata().get().get(bookings);
            long end = admin.listOffsets(Map.of(bookings, OffsetSpec.latest())).partitionResult(bookings).get().offset();
            return group != null && group.offset() == end;
        }
    }

    private static String booking(String id, String first, String when, int at) {
        return String.join(",", id, first, when, String.valueOf(at), server.directory().resolve(id).toString());
    }

    private static void enqueue(String id, String first, String when, int at) throws Exception {
        send(QueuedBookings.TOPIC, booking(id, first, when, at));
    }

    private static void awaitQueued(String id) throws Exception {
        server.await("recovery of " + id,
                () -> nothingIsOpen() && ShareGroups.hasNoLag(server.bootstrap(), QueuedBookings.TOPIC, 1) && rows().contains(id));
    }

    private static void send(String topic, String booking) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", server.bootstrap()),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, booking)).get();
        }
    }

    /**
     * The same while a message-driven bean is given a record: the group's offset, the first resource, is in it. What was decided is carried out,
     * what was not comes again; and then the transaction manager has nothing left that it could not finish. The first halt also catches a
     * queue's delivery whose branches are all prepared.
     */
    @ParameterizedTest
    @Order(5)
    @MethodSource("pointsOfADelivery")
    void afterTheServerWasHaltedInADelivery(String when, int at, String first) throws Exception {
        String id = "delivered-" + when + "-" + at + "-" + first;
        accounts.useBookings(true);
        if (!Files.exists(server.directory().resolve(HELD))) {
            enqueue(HELD, "topic", Halt.HOLD, 2);
            server.awaitLog(Halt.HOLDING);
        }
        send(Bookings.TOPIC, booking(id, first, when, at));
        server.awaitExit();
        accounts.start();
        server.await("recovery of " + id, () -> nothingIsOpen() && allIsDelivered() && rows().contains(id));
        awaitQueued(HELD);
        assertBoth(HELD, true);
        assertBoth(id, true);
        server.await("the transaction manager's end with " + Recovery.decisions(server), () -> Recovery.decisions(server).isEmpty());
    }

    /** The same for a bean in queue mode, whose acknowledgement is in the first resource. */
    @ParameterizedTest
    @Order(6)
    @CsvSource({"prepare, 0, topic", "prepare, 1, database", "prepare, 2, topic", "commit, 0, topic", "commit, 1, database", "commit, 2, topic"})
    @LongRun
    void afterTheServerWasHaltedInAQueueDelivery(String when, int at, String first) throws Exception {
        String id = "queued-" + when + "-" + at + "-" + first;
        accounts.useBookings(true);
        enqueue(id, first, when, at);
        server.awaitExit();
        accounts.start();
        awaitQueued(id);
        assertBoth(id, true);
        server.await("the transaction manager's end with " + Recovery.decisions(server), () -> Recovery.decisions(server).isEmpty());
    }

    @Test
    @Order(7)
    void aRecordWithoutATransactionIsSentAtOnce() throws Exception {
        assertThat(accounts.call("id=outside&end=outside").statusCode()).isEqualTo(200);
        assertThat(read(Accounts.TOPIC)).endsWith("outside");
        assertThat(rows()).doesNotContain("outside");
    }
}
