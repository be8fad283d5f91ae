package org.milena.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.connector.DeadLetter;
import org.milena.testing.AlsoOnPayara;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/** A WAR with one library and no descriptor, beside the broker and the standalone adapter, on the server's default database. */
@AlsoOnPayara
class StoreIT {

    private static AppServer server;
    private static StoreClient store;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        server.deploy(Servers.RAR);
        Servers.deploy(server, StoreArchive.store("java:comp/DefaultDataSource")
                .addClasses(Dispatch.class, Invoices.class, Invoice.class, Buyer.class));
        store = new StoreClient(server, server.bootstrap());
    }

    @AfterAll
    static void undeploy() throws Exception {
        if (store != null) {
            store.close();
        }
        Servers.SHARED.withMilena();
    }

    private static String header(ConsumerRecord<String, String> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    private static String json(String id) {
        return "{\"id\":\"" + id + "\",\"payments\":0}";
    }

    @Test
    void rowAndRecordCommitOrRollBackTogether() throws Exception {
        assertThat(store.get("place/thrown/throw")).contains("Refused");
        store.get("place/swallowed/swallow");
        assertThat(store.get("place/kept/plain")).isEqualTo("placed");

        assertThat(store.awaitRecords("store-purchases", List.of(json("kept")))).extracting(ConsumerRecord::key).containsOnlyOnce("kept")
                .doesNotContain("thrown", "swallowed");
        assertThat(store.get("purchases")).contains("kept:0").doesNotContain("thrown", "swallowed");
        assertThat(store.awaitValues("store-notes", List.of("thrown attempted"))).contains("swallowed MESSAGE_TOO_LARGE");
    }

    @Test
    void transactionalObserversCanSend() throws Exception {
        assertThat(store.get("place/observed/observe")).isEqualTo("placed");

        List<String> notes = List.of("observed committing", "observed committed");
        assertThat(store.awaitValues("store-notes", notes)).containsSubsequence(notes);
    }

    /** Only Hibernate refuses: it has a proxy for a single entity, and loads nothing for a detached one. */
    @ParameterizedTest
    @CsvSource({"buyer,managed,has a proxy", "payer,managed,has a proxy", "buyer,fetched,", "payer,fetched,", "readers,managed,",
        "readers,reference,", "readers,detached,cannot be loaded"})
    void aLazyRelationIsSentOrRefusedWithItsName(String relation, String way, String refusal) throws Exception {
        String response = store.get("invoices?relation=" + relation + "&way=" + way);

        if (refusal != null && AppServer.isWildFly()) {
            assertThat(response).contains("The lazy property " + relation + " of " + Invoice.class.getName() + " " + refusal);
            return;
        }
        assertThat(response).isEqualTo("sent");
        String id = "\"id\":\"" + relation + "-" + way + "\"";
        String target = "{\"id\":\"of-" + relation + "-" + way + "\"}";
        String json = switch (relation) {
            case "buyer" -> "{\"buyer\":" + target + "," + id + ",\"readers\":[]}";
            case "payer" -> "{" + id + ",\"payer\":" + target + ",\"readers\":[]}";
            default -> "{" + id + ",\"readers\":[" + target + "]}";
        };
        assertThat(store.awaitValues("store-invoices", List.of())).containsOnlyOnce(json);
    }

    @Test
    void aListenerUpdatesAnEntityAndRefusesANumberThatItsTypeCannotHold() throws Exception {
        store.get("place/open/plain");
        String fraction = "{\"purchaseId\":\"open\",\"cents\":12.5}";
        store.send(new ProducerRecord<>("store-payments", "open", fraction));
        store.send(new ProducerRecord<>("store-payments", "open", "{\"purchaseId\":\"open\",\"cents\":9007199254740993,\"new\":1}"));

        store.awaitValues("store-notes", List.of("open paid 9007199254740993"));
        Wait.forValue("the update", () -> store.get("purchases"), rows -> rows.contains("open:1"));
        assertThat(header(store.awaitRecords("store-payments.DLT", List.of(fraction)).get(0), DeadLetter.CAUSE_MESSAGE)).contains("12.5");
    }

    @Test
    void concurrentDeliveriesThatFailOnceLeaveOneRowAndOneRecord() throws Exception {
        List<String> values = new ArrayList<>();
        for (String topic : List.of("store-jobs", "store-entries")) {
            values.addAll(store.sendAll(topic, "twice-busy-" + topic, 12));
            values.addAll(store.sendAll(topic, "once-busy-" + topic, 12));
        }

        store.assertBookedOnce("-busy-", values);
    }

    @Test
    void aDelayedRecordIsDeliveredWhenItIsDue() throws Exception {
        assertThat(store.get("dispatch/remind")).isEqualTo("scheduled");

        assertThat(store.awaitValues("store-dispatched", List.of("reminder soon due"))).filteredOn(value -> value.startsWith("reminder"))
                .containsExactly("reminder soon due");
    }

    @Test
    void theRecordsOfAKeyCommitInOrderAlthoughSomeRollBack() throws Exception {
        List<String> values = new ArrayList<>();
        for (int step = 0; step < 4; step++) {
            for (String key : List.of("a", "b", "c")) {
                String value = (step % 2 == 0 ? "twice" : "once") + "-step-" + step + key;
                store.send(new ProducerRecord<>("store-steps", key, value));
                values.add(value);
            }
        }

        store.assertBookedOnce("-step-", values);
        List<String> booked = store.awaitValues("store-booked", values);
        for (String key : List.of("a", "b", "c")) {
            assertThat(booked).containsSubsequence(values.stream().filter(value -> value.endsWith(key)).toList());
        }
    }

    @Test
    void listenersOfOneGroupDivideTheRecordsOfAllPartitionsBySelector() throws Exception {
        for (int partition = 0; partition < 2; partition++) {
            for (String kilos : List.of("unknown", "5", "80")) {
                ProducerRecord<String, String> record = new ProducerRecord<>("store-parcels", partition, null, partition + "/" + kilos);
                record.headers().add("kilos", kilos.getBytes(StandardCharsets.UTF_8));
                store.send(record);
            }
        }

        List<String> expected = List.of("parcel 0/5 by post", "parcel 1/5 by post", "parcel 0/80 by freight", "parcel 1/80 by freight");
        assertThat(store.awaitValues("store-dispatched", expected)).filteredOn(value -> value.startsWith("parcel"))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void aPausedListenerGetsItsRecordsAsOneBatchWhenItIsResumed() throws Exception {
        UUID key = UUID.randomUUID();
        for (String value : new String[] {"{\"purchaseId\":\"Grüße 안녕\",\"cents\":1}", null}) {
            ProducerRecord<String, String> record = new ProducerRecord<>("store-batches", key.toString(), value);
            record.headers().add("source", "tîll".getBytes(StandardCharsets.UTF_8));
            store.send(record);
        }
        assertThat(store.get("listeners/Echo.batch/status")).contains("state=PAUSED", "processedRecords=0");
        store.get("listeners/Echo.batch/resume");

        Wait.forValue("both records", () -> store.get("listeners/Echo.batch/status"), status -> status.contains("processedRecords=2"));
        Wait.untilAsserted("the echo", () -> assertThat(store.awaitRecords("store-echo", List.of()))
                .filteredOn(each -> key.toString().equals(each.key()))
                .extracting(each -> header(each, "source") + each.value().replaceFirst("batch of [12]", ""))
                .containsExactly("tîll: Payment[purchaseId=Grüße 안녕, cents=1]", "tîll: null"));
    }

    @Test
    void theConfigOverridesAnAttribute() throws Exception {
        store.send(new ProducerRecord<>("store-numbers", "42"));

        assertThat(store.awaitValues("store-echo", List.of("configured 42"))).containsOnlyOnce("configured 42");
    }

    @Test
    void exceptionsAreDeadLetteredAtOnceOrPauseTheListener() throws Exception {
        store.send(new ProducerRecord<>("store-calls", "invalid"));
        store.send(new ProducerRecord<>("store-calls", "valid"));

        store.awaitState("Echo.call", "OUTAGE");
        assertThat(store.get("listeners/Echo.call/status")).contains("deadLetters=1", "The partner is down");
        assertThat(server.get("/milena/health/ready").statusCode()).isEqualTo(200);
        Wait.forValue("the broker's metrics", () -> server.get("/milena/metrics").body(),
                metrics -> metrics.lines().anyMatch(line -> line.contains("Echo.call") && line.contains("OUTAGE") && line.matches(".* 1(\\.0)?")));
        if (!AppServer.isWildFly()) { // WildFly's standalone.xml has no MicroProfile Health
            assertThat(server.get("/health/ready").body()).containsPattern("\"Echo.call\" *: *\"OUTAGE\"").doesNotContain("DOWN");
        }
        store.get("listeners/Echo.call/repair");

        store.awaitValues("store-echo", List.of("called valid"));
        assertThat(store.awaitRecords("store-calls.DLT", List.of("invalid"))).singleElement()
                .satisfies(letter -> assertThat(header(letter, DeadLetter.ATTEMPTS)).isEqualTo("1"));
    }

    @Test
    void topicsAreCreatedAsDeclared() throws Exception {
        ConfigResource purchases = new ConfigResource(ConfigResource.Type.TOPIC, "store-purchases");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            assertThat(admin.describeTopics(List.of("store-purchases", "store-batches")).allTopicNames().get().get("store-purchases").partitions())
                    .hasSize(3);
            assertThat(admin.describeConfigs(List.of(purchases)).all().get().get(purchases).get("cleanup.policy").value())
                    .isEqualTo("compact,delete");
        }
    }
}
