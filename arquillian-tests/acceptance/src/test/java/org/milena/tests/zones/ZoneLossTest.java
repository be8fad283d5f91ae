package org.milena.tests.zones;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.milena.tests.zones.ZoneCluster.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Database;
import org.milena.tests.zones.DatabaseMember.Role;

/**
 * Loses a zone under load, and lets it return. Nothing acknowledged may be lost, rows must equal records, and no branch may stay prepared, although
 * the test completes none. The times until writes resume are printed, and not asserted; {@link Load} defines them.
 *
 * <p>{@code -Dzones.scenarios=kill-primary,replace-server} selects scenarios. Each begins by restoring all zones, so it can run alone.
 */
@LongRun
@NeedsMachine
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ZoneLossTest {

    private static final String WAITING_AT_GATE = "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";
    private static final String PREPARED = "SELECT gid FROM pg_prepared_xacts";
    /** The gates with lower numbers are those of the zones' orders. */
    private static final int LOG_GATE = 100;

    private final List<String> figures = new ArrayList<>();
    private ZoneCluster cluster;

    @BeforeAll
    void install() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "Network namespaces need root");
        assumeTrue(Stream.of("patroni", "etcd").allMatch(program -> Files.isExecutable(Path.of("/usr/bin", program))),
                "Patroni or etcd is not installed (Debian: apt-get install patroni etcd-server)");
        cluster = new ZoneCluster();
        cluster.installUnlessKept();
    }

    @AfterAll
    void remove() throws IOException {
        figures.forEach(System.out::println);
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Each loss of a role passes it on, so in this order every zone is killed once and cut off once. */
    @TestFactory
    Stream<DynamicTest> scenarios() {
        String selected = System.getProperty("zones.scenarios");
        return Stream.of(
                scenario("replace-server", this::replaceServer),
                scenario("cut-async", () -> lose("cut", Role.ASYNCHRONOUS_STANDBY, Machine::cutOff)),
                scenario("cut-sync", () -> lose("cut", Role.SYNCHRONOUS_STANDBY, Machine::cutOff)),
                scenario("cut-primary", () -> lose("cut", Role.PRIMARY, Machine::cutOff)),
                scenario("kill-async", () -> lose("kill", Role.ASYNCHRONOUS_STANDBY, Machine::powerOff)),
                scenario("kill-sync", () -> lose("kill", Role.SYNCHRONOUS_STANDBY, Machine::powerOff)),
                scenario("kill-primary", () -> lose("kill", Role.PRIMARY, Machine::powerOff)),
                scenario("rotate", this::rotateSecrets))
                .filter(test -> selected == null || List.of(selected.split(",")).contains(test.getDisplayName()));
    }

    private DynamicTest scenario(String name, Executable steps) {
        return DynamicTest.dynamicTest(name, () -> {
            log("Scenario " + name);
            cluster.restore();
            try (Topics topics = new Topics(cluster, cluster.zones())) {
                topics.createUnlessKept();
                topics.awaitBalanced();
            }
            steps.execute();
            log("Passed " + name);
        });
    }

    /** The zone of the primary or of the synchronous standby also has the controller, so the others must replace that without a database. */
    private void lose(String faultName, Role role, Consumer<Machine> fault) throws Exception {
        Zone victim = cluster.zoneOf(role);
        if (role != Role.ASYNCHRONOUS_STANDBY) {
            cluster.moveControllerTo(victim);
            try (Topics topics = new Topics(cluster, cluster.zones())) {
                topics.awaitBalanced();
            }
        }
        Load load = new Load(cluster);
        try (load) {
            load.start(victim);
            load.awaitProgress();
            String scenario = "%s %s (%s, controller in %s)".formatted(faultName, victim, role, cluster.controller());
            assertThat(cluster.zoneOf(role)).as("the zone of the %s", role).isEqualTo(victim);
            long lostMs = loseDuringPrepare(victim, fault);
            log("Lost: " + scenario);
            figures.add(scenario + ": " + load.awaitResumption(lostMs));
            log(figures.get(figures.size() - 1));
            try (Topics topics = new Topics(cluster, cluster.zonesExcept(victim))) {
                String name = victim.server().xaName();
                assertThat(topics.unfinishedTransactions()).as("the lost server's branch waits for it").anyMatch(id -> id.startsWith(name));
            }
            log(victim + " returns");
            cluster.restore();
            load.awaitProgress();
            log("All zones write");
        }
        assertThat(without(load.acknowledgedProbes(), cluster.query("orders", "SELECT id FROM probes")))
                .as("commits that PostgreSQL itself has lost; see Patroni's logs").isEmpty();
        try (Topics topics = new Topics(cluster, cluster.zones())) {
            assertRowsEqualRecords(topics);
            List<String> records = topics.committedValues(Topics.PLAIN);
            assertThat(records).doesNotHaveDuplicates();
            assertThat(without(load.acknowledgedRecords(), records)).as("acknowledged records that are lost").isEmpty();
        }
    }

    /** Three rolling restarts replace every secret. In each, the database fails over. */
    private void rotateSecrets() throws Exception {
        Rotation rotation = new Rotation(cluster);
        rotation.begin(1); // The clients get both CAs.
        Load load = new Load(cluster);
        try (load) {
            load.start(cluster.zoneOf(Role.ASYNCHRONOUS_STANDBY));
            load.awaitProgress();
            for (int round = 1; round <= Rotation.ROUNDS; round++) {
                rotation.begin(round);
                rotation.restartAll(round);
                load.awaitProgress();
                log("Round " + round + " is complete");
            }
            assertThat(load.failedRecords()).isEmpty();
        }
        rotation.assertOldSecretsAreRevoked();
        try (Topics topics = new Topics(cluster, cluster.zones())) {
            assertRowsEqualRecords(topics);
            List<String> records = topics.committedValues(Topics.PLAIN);
            assertThat(records).doesNotHaveDuplicates();
            assertThat(without(load.acknowledgedRecords(), records)).as("acknowledged records that are lost").isEmpty();
        }
    }

    /** Applies the fault while one of the victim's transactions is in its first phase. Returns the time when the fault was complete. */
    private long loseDuringPrepare(Zone victim, Consumer<Machine> fault) throws SQLException {
        Connection gate = cluster.zoneOf(Role.PRIMARY).database().connect("orders");
        try {
            Database.execute(gate, "SELECT pg_advisory_lock(" + victim.number() + ")");
            Wait.until("a prepare of " + victim, () -> !Database.query(gate, WAITING_AT_GATE).isEmpty());
            fault.accept(victim.machine());
            return System.currentTimeMillis();
        } finally {
            gate.abort(Runnable::run);
        }
    }

    private void replaceServer() throws Exception {
        Zone lost = cluster.zoneWithLogInDatabase();
        ApplicationServer server = lost.server();
        try (Connection database = cluster.zoneOf(Role.PRIMARY).database().connect("orders")) {
            killWithTwoDecisionsAndOneUndecided(server, database);
            assertThat(Database.query(database, PREPARED)).hasSize(LoadBean.PARTITIONS);
        }
        try (Topics topics = new Topics(cluster, cluster.zonesExcept(lost))) {
            Wait.untilAsserted("the broker's branches", () -> assertThat(topics.unfinishedTransactions()).hasSize(LoadBean.PARTITIONS));
            List<String> rowsBefore = rows();

            assertThat(server.replace()).anyMatch(line -> line.contains("takes over the existing transaction log"));
            log("The replacement runs");

            assertRowsEqualRecords(topics);
            assertThat(without(rows(), rowsBefore)).as("the rows of the decided transactions").hasSize(2);
            topics.awaitBalanced();
        }
    }

    /** Holds each of the server's threads in the commit that writes its decision. After the kill, one of those commits is aborted. */
    private static void killWithTwoDecisionsAndOneUndecided(ApplicationServer server, Connection database) throws Exception {
        String table = '"' + server.xaName() + "\".jbosststxtable";
        Database.execute(database, "DROP TRIGGER IF EXISTS gate ON " + table + "; CREATE CONSTRAINT TRIGGER gate AFTER INSERT ON " + table
                + " INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.typename LIKE '%AtomicAction%') EXECUTE FUNCTION public.gate(" + LOG_GATE + ")");
        Database.execute(database, "SELECT pg_advisory_lock(" + LOG_GATE + ")");
        server.startLoad();
        List<String> waiting = Wait.forValue("three decisions", () -> Database.query(database, WAITING_AT_GATE),
                sessions -> sessions.size() == LoadBean.PARTITIONS);
        server.kill();
        server.stopLoad();
        String decisions = "SELECT uidstring FROM " + table;
        List<String> earlier = Database.query(database, decisions);
        Database.execute(database, "SELECT pg_terminate_backend(" + waiting.get(0) + ")");
        Wait.until("the aborted decision", () -> !Database.query(database, WAITING_AT_GATE).contains(waiting.get(0)));
        Database.execute(database, "SELECT pg_advisory_unlock_all()");
        Wait.untilAsserted("two decisions", () -> assertThat(without(Database.query(database, decisions), earlier)).hasSize(2));
    }

    /** The load has stopped, but its last transactions may still commit while the two sides are read. */
    private void assertRowsEqualRecords(Topics topics) throws Exception {
        List<String> acknowledged = new ArrayList<>();
        for (Zone zone : cluster.zones()) {
            for (int partition = 0; partition < LoadBean.PARTITIONS; partition++) {
                zone.server().commits(partition).forEach(write -> acknowledged.add(write.id()));
            }
        }
        Wait.untilAsserted("the end of all branches", Cluster.TIMEOUT, () -> {
            assertThat(topics.unfinishedTransactions()).isEmpty();
            assertThat(cluster.query("orders", PREPARED)).isEmpty();
        });
        log("No branch is left");
        Wait.untilAsserted("rows that equal the records", () -> {
            List<String> records = topics.committedValues(OrderBean.TOPIC);
            List<String> rows = rows();
            assertThat(records).doesNotHaveDuplicates();
            assertThat(without(rows, records)).as("rows without a record").isEmpty();
            assertThat(without(records, rows)).as("records without a row").isEmpty();
            assertThat(without(acknowledged, rows)).as("committed transactions that are lost").isEmpty();
            log(rows.size() + " rows equal the records; " + acknowledged.size() + " were acknowledged");
        });
    }

    private List<String> rows() throws SQLException {
        return cluster.query("orders", "SELECT id FROM orders");
    }

    private static Set<String> without(List<String> all, List<String> others) {
        Set<String> rest = new HashSet<>(all);
        others.forEach(rest::remove);
        return rest;
    }
}
