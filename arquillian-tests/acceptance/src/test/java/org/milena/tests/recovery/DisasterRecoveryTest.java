package org.milena.tests.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.SchemaBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.S3Server;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Installation;
import org.milena.tests.zones.Manual;

/**
 * A site loses all its disks and its metadata database under load, and a new one is restored. That one switches to a standby site under load, which
 * switches on to a single broker. Each site gets nothing from the one before except through the bucket.
 */
@LongRun
@NeedsMachine
class DisasterRecoveryTest {

    private static final String PAGE = "recovery-points.md";
    private static final String RESTORE = "bin/milena restore";
    private static final Pattern WINDOW = Pattern.compile("Its work between (\\S+) and (\\S+) is in the database without its records");
    private static final String CONFIGS = """
            auto.create.topics.enable=false
            offsets.topic.num.partitions=3
            transaction.state.log.num.partitions=3
            log.retention.check.interval.ms=1000
            log.cleaner.backoff.ms=1000
            remote.log.manager.task.interval.ms=1000
            """;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final ShopDatabase database = new ShopDatabase();
    private final Transfers transfers = new Transfers();
    private final Jobs jobs = new Jobs();
    private final List<Workload> workloads = List.of(transfers, jobs);
    private final List<Loop> load = new ArrayList<>();
    /** The schemas that every site must have, by their ids. */
    private final Map<Integer, String> schemas = new HashMap<>();
    private int lastSchemaId;
    private Path directory;
    private Installation installation;
    private Shop shop;
    private String adminPassword;

    /** Prints an event with the time, in the format of the servers' logs. */
    static void log(String event) {
        System.out.println(LocalTime.now().truncatedTo(ChronoUnit.MILLIS) + " " + event);
    }

    @BeforeEach
    void install() throws Exception {
        directory = Installation.handOver(Files.createTempDirectory("milena-recovery").toRealPath());
        resources.push(() -> Installation.run("chmod", "-R", "u+w", directory));
        resources.addLast(() -> Installation.run("rm", "-r", directory));
        S3Server bucket = S3Server.seaweedFs(directory.resolve("s3"));
        resources.push(bucket);
        StringBuilder configs = new StringBuilder(CONFIGS).append(Manual.block(PAGE, "milena.backup.interval.ms=10000",
                Map.of("my-bucket", S3Server.BUCKET)));
        bucket.brokerConfigs("milena").entrySet().stream().filter(config -> !config.getKey().equals("milena.remote.url"))
                .forEach(config -> configs.append(config).append('\n'));
        Files.writeString(directory.resolve("milena.properties"), configs);
        installation = new Installation(directory.resolve("installation"));
        installation.unpack();
        resources.push(database);
        database.start();
        shop = new Shop(installation, directory.resolve("shop"), database);
    }

    @AfterEach
    void remove() {
        resources.push(this::stopLoad);
        assertAll(resources.stream().map(resource -> resource::close));
    }

    @Test
    void aLostSiteIsRestoredAndPlannedSwitchesLoseNothing() throws Exception {
        Site restored = restore(loseUnderLoad(startFirstSite()));
        Site standby = switchOver(restored, createSite("standby", 3));
        Site back = switchOver(standby, createSite("back", 1));
        startLoad(back);
        back.awaitPoint();
        assertThat(back.run(Manual.block(PAGE, "backup verify", Map.of()))).anyMatch(line -> line.contains("is intact"));
    }

    private Site createSite(String name, int size) throws Exception {
        log("Creating the site '" + name + "'");
        Site site = new Site(installation, directory.resolve(name), size);
        resources.push(site);
        Runtime.getRuntime().addShutdownHook(new Thread(site::kill)); // The servers are detached, so Ctrl-C does not reach them.
        site.create(directory.resolve("milena.properties"));
        return site;
    }

    private Site startFirstSite() throws Exception {
        Site site = createSite("first", 3);
        shop.install(site);
        log("Starting");
        Site.await(site.launchOnEach(server -> "bin/milena start --bundle " + site.bundle(server)));
        adminPassword = site.bundledPassword();
        site.connect(adminPassword);
        log("Creating topics, users and a schema");
        shop.createTopics(site);
        for (Workload workload : workloads) {
            workload.create(site);
        }
        schemas.putAll(registerSchema(site));
        return site;
    }

    /** Returns the time to which the application's database is recovered. It lies between two points, with work before and after it. */
    private Instant loseUnderLoad(Site site) throws Exception {
        shop.start();
        startLoad(site);
        shop.awaitProgress();
        transfers.awaitTieringAndCompaction(site);
        database.holdOneOrder();
        site.awaitPoint();
        shop.awaitProgress();
        Instant databaseTime = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        registerSchema(site);
        site.awaitPoint();
        shop.awaitProgress();
        load.forEach(Loop::awaitProgress);

        log("Destroying the site");
        site.close();
        stopLoad();
        shop.stop();
        return databaseTime;
    }

    private Site restore(Instant databaseTime) throws Exception {
        database.recoverTo(databaseTime);
        Site site = createSite("restored", 3);
        assertThat(shop.install(site)).anyMatch(line -> line.contains("takes over the existing transaction log"));
        log("Restoring");
        List<List<String>> outputs = Site.await(site.launchOnEach(server -> Manual.block(PAGE, RESTORE + "\nbin/milena start",
                Map.of(RESTORE, RESTORE + " --bundle " + site.bundle(server) + " --at " + databaseTime))));
        log(String.join("\n", outputs.get(0)));
        Matcher window = WINDOW.matcher(String.join("\n", outputs.get(0)));
        assertThat(window.find()).as("a window in %s", outputs.get(0)).isTrue();
        assertThat(outputs).allMatch(output -> output.stream().anyMatch(line -> line.contains(window.group())));
        Instant point = Instant.parse(window.group(1));

        site.connect(adminPassword);
        verify(site, point.toEpochMilli());
        assertThat(shop.completeBranchesInDoubt(site, point)).as("the branches in doubt, with the one at the gate").isPositive();
        shop.verifyWindow(site, point, Instant.parse(window.group(2)));
        shop.awaitAgreement(site);

        log("Continuing the application");
        shop.start();
        shop.awaitProgress();
        shop.stop();
        shop.awaitAgreement(site);
        return site;
    }

    /** Unlike the manual's first step, it leaves the Kafka clients running. */
    private Site switchOver(Site old, Site next) throws Exception {
        List<ExternalProcess> following = next.launchOnEach(server -> Manual.block(PAGE, "restore --follow",
                Map.of(RESTORE, RESTORE + " --bundle " + next.bundle(server) + " --nodes " + next.nodes())));
        startLoad(old);
        following.forEach(standby -> standby.await("two points", Cluster.TIMEOUT,
                output -> output.stream().filter(line -> line.contains("This node has recovery point")).count() >= 2));
        load.forEach(Loop::awaitProgress);

        log("Promoting");
        List<String> output = next.run(Manual.inline(PAGE, "bin/milena promote --planned"));
        log(String.join("\n", output));
        assertThat(output).anyMatch(line -> line.contains("nothing was lost"));
        stopLoad();
        Site.await(old.launchOnEach(server -> "bin/milena stop"));
        old.close();
        Site.await(following);

        next.connect(adminPassword);
        verify(next, Ledger.NO_LOSS);
        shop.awaitAgreement(next);
        return next;
    }

    private void startLoad(Site site) throws Exception {
        log("Starting the clients at the site '" + site + "'");
        for (Workload workload : workloads) {
            load.addAll(workload.start(site));
        }
        load.forEach(Loop::awaitProgress);
        jobs.awaitAcceptedJobs();
    }

    private void stopLoad() {
        load.forEach(Loop::close);
        load.clear();
    }

    private void verify(Site site, long pointMs) throws Exception {
        log("Verifying the site '" + site + "'");
        for (Workload workload : workloads) {
            workload.verify(site, pointMs);
        }
        for (Map.Entry<Integer, String> schema : schemas.entrySet()) {
            assertThat(site.administrator().user().get(site.first(), "/milena/registry/schemas/ids/" + schema.getKey()).get("schema").asText())
                    .isEqualTo(schema.getValue());
        }
        schemas.putAll(registerSchema(site));
    }

    /** Its id must be new, also if the last one was lost. */
    private Map<Integer, String> registerSchema(Site site) throws IOException {
        String name = "After" + lastSchemaId;
        String schema = SchemaBuilder.record(name).fields().requiredInt("amount").endRecord().toString();
        int id = site.administrator().user().expect(site.first(), "POST", "/milena/registry/subjects/" + name + "/versions", Map.of("schema", schema),
                200).json().get("id").asInt();
        assertThat(id).as("a new schema id").isGreaterThan(lastSchemaId);
        lastSchemaId = id;
        return Map.of(id, schema);
    }
}
