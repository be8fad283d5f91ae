package org.milena.broker.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.FaultyBucket;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Wait;

/** The commands as an operator runs them, on the points that a broker writes to a {@code file:} bucket. */
class RecoveryCommandsTest {

    private static final Pattern POINT = Pattern.compile("(\\d+-\\d+-\\d+) of (\\S+Z)");

    @TempDir
    Path directory;
    private Path bucket;
    private CommandNode original;
    private CommandNode node;
    private EmbeddedBroker broker;

    @BeforeEach
    void writeAPoint() throws Exception {
        bucket = Files.createDirectory(directory.resolve("bucket"));
        original = new CommandNode(directory.resolve("original"), bucket);
        node = new CommandNode(directory.resolve("node"), bucket);
        broker = original.startBroker(FaultyAccessStore.withAdministrator("anna"));
        produce("first");
        awaitPoint();
    }

    @AfterEach
    void stopBroker() {
        broker.close();
    }

    private void produce(String value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    /** Waits for a point that has all that was acknowledged, and returns its time. */
    private Instant awaitPoint() throws Exception {
        Instant now = Instant.now();
        return Wait.forValue("a later recovery point", () -> {
            CommandNode.Running verify = original.launch("backup verify");
            return verify.exitCode().get() == 0 ? Instant.parse(lastPoint(verify.output().toString(), 2)) : Instant.EPOCH;
        }, now::isBefore);
    }

    private static String lastPoint(String output, int group) {
        return POINT.matcher(output).results().reduce((earlier, later) -> later).orElseThrow().group(group);
    }

    private List<String> restoredValues() {
        FaultyAccessStore users = new FaultyAccessStore();
        try (EmbeddedBroker restored = node.startBroker(users)) {
            assertThat(users.users()).map(each -> each.user().name()).containsExactly("anna");
            return TopicContents.committed(restored, "orders").values();
        }
    }

    private List<Path> packs() throws IOException {
        try (Stream<Path> files = Files.walk(bucket)) {
            return files.filter(file -> file.getParent().endsWith("pack")).toList();
        }
    }

    @Test
    void restoresTheLastPointBeforeATimeAndPrintsTheWindow() throws Exception {
        Instant time = awaitPoint();
        produce("second");
        awaitPoint();
        broker.close();
        Files.writeString(node.data.resolve("admin-password"), "of an earlier start");

        assertThat(node.run(0, "backup list")).contains("FROM", "LAST POINT").hasLineCount(3);
        assertThat(node.run(1, "restore --at 2020-01-01T00:00Z")).contains("no recovery point of 2020-01-01T00:00:00Z or earlier. The oldest is");
        String output = node.run(0, "restore --at " + time);

        assertThat(output).contains("Node 1 is restored", "1 topic, 1 partition and 1 user", "everything up to " + time,
                "and " + time + " is in the database without its records", "Next, start the server", "compaction are held");
        assertThat(node.data.resolve("admin-password")).doesNotExist();
        assertThat(node.data.resolve("admin-password.before-restore")).hasContent("of an earlier start");
        assertThat(restoredValues()).containsExactly("first");
    }

    @Test
    void aRehearsalRunsBesideTheClusterAndIsMarkedUntilARealRestore() throws Exception {
        node.configs.put("log.retention.hours", "1");
        assertThat(node.run(0, "restore --rehearsal")).contains("This is a rehearsal", "retention.ms was 604800000, and is 3600000 here, for orders");
        assertThat(node.data.resolve(RestoreCommand.REHEARSAL_FILE)).exists();

        broker.close();
        node.run(0, "restore");
        assertThat(node.data.resolve(RestoreCommand.REHEARSAL_FILE)).doesNotExist();
        assertThat(restoredValues()).containsExactly("first");
    }

    @Test
    void aRefusalNamesItsCauseAndChangesNothing() throws Exception {
        assertThat(node.run(2, "restore --at yesterday")).contains("is not a time", "See --help");
        assertThat(node.run(1, "restore --nodes 1,2")).contains("this broker is standalone");
        assertThat(node.run(1, "restore --cluster other")).contains("Name one of them with --cluster");
        assertThat(node.run(1, "promote --without-bucket")).contains("have no recovery point");
        assertThat(node.run(1, "promote --cancel")).contains("There is no promotion to cancel");
        assertThat(original.run(1, "restore")).contains("is not empty");

        node.sleeper = ms -> Wait.untilAsserted("a point", this::awaitPoint);
        node.clock.skip(-TimeUnit.HOURS.toMillis(1));
        assertThat(node.run(1, "restore")).contains("The cluster still runs");

        node.kind = Installation.Kind.CLUSTERED_WITHOUT_ID;
        assertThat(node.run(1, "restore")).contains("node.id is not set");
        node.kind = Installation.Kind.CLUSTERED;
        node.configs.put("node.id", "7");
        assertThat(node.run(1, "restore")).contains("This node has node.id 7", "--nodes");

        node.configs.put("milena.remote.url", "file:" + directory.resolve("not mounted"));
        node.sleeper = node.clock::skip;
        assertThat(node.run(1, "restore")).contains("not mounted does not exist", "Retrying", "The bucket has failed for 5 minutes");
        node.configs.keySet().removeAll(List.of("milena.remote.url", "milena.backup.interval.ms"));
        assertThat(node.run(1, "backup list")).contains("milena.remote.url is not set");
        assertThat(node.data).isEmptyDirectory();

        Files.createFile(node.databaseFile());
        assertThat(node.run(1, "restore")).contains("already has a metadata database, " + node.databaseFile());
        assertThat(node.data.resolve("logs")).doesNotExist();
    }

    @Test
    void aPackThatHasBecomeShorterIsDamageAndNoOutage() throws Exception {
        broker.close();
        assertThat(node.run(0, "backup verify")).contains("is intact");
        Path pack = packs().get(0);
        Files.write(pack, new byte[1]);

        for (String line : List.of("backup verify", "restore")) {
            assertThat(node.run(1, line)).contains(pack.getFileName() + " is damaged: it is shorter").doesNotContain("Retrying");
        }
        assertThat(node.data.resolve("logs")).isEmptyDirectory();
    }

    @Test
    void theFirstRequestIsRetriedToo() throws Exception {
        node.bucket.failAll();
        CommandNode.Running list = node.launch("backup list");
        list.awaitOutput("Retrying");
        node.bucket.recover();

        assertThat(list.awaitExit(0)).contains("LAST POINT");
    }

    @Test
    void aNodeWithoutTheClustersSecurityIsRefusedUnlessTheOperatorInsists() throws Exception {
        broker.close();
        original = new CommandNode(directory.resolve("secured"), Files.createDirectory(directory.resolve("other bucket")));
        original.configs.putAll(Map.of("milena.acl.mode", "enforce", "allow.everyone.if.no.acl.found", "true"));
        broker = original.startBroker(FaultyAccessStore.withAdministrator("anna"));
        produce("secret");
        awaitPoint();
        broker.close();
        node.configs.put("milena.remote.url", original.configs.get("milena.remote.url"));

        for (String line : List.of("restore", "restore --rehearsal", "restore --follow")) {
            assertThat(node.run(1, line)).contains("would serve its records without ACLs", "--insecure");
        }
        assertThat(node.data.resolve("logs")).doesNotExist();
        node.configs.put("milena.acl.mode", "enforce");
        node.run(0, "restore");
        node.configs.remove("milena.acl.mode");
        assertThatThrownBy(this::restoredValues).isInstanceOf(BackupException.class).hasMessageContaining("without ACLs");
        node.run(0, "restore --insecure");
        assertThat(restoredValues()).containsExactly("secret");
    }

    @Test
    void theOldNodeListsAndExportsWhatCameAfterTheRestoredPoint() throws Exception {
        Instant time;
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", "shop"), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "open at the point")).get();
            time = awaitPoint();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction(); // Its first record waits for the markers.
            producer.send(new ProducerRecord<>("created-later", "committed")).get();
            producer.commitTransaction();
        }
        produce("\"later\"");
        broker.close();
        assertThat(original.run(1, "backup tail")).contains("knows of no restore");
        node.run(0, "restore --at " + time);
        assertThat(restoredValues()).containsExactly("first");
        Path export = directory.resolve("export");

        assertThat(original.run(0, "backup tail --export " + export)).containsPattern("orders-0 +1 +5 +2")
                .containsPattern("created-later-0 +0 +0 +1");

        assertThat(Files.readAllLines(export.resolve("orders-0.jsonl"))).satisfiesExactly(
                line -> assertThat(line).contains("\"offset\":1,", "\"value\":\"open at the point\"", "\"transaction\":\"committed\""),
                line -> assertThat(line).contains("\"key\":null", "\"value\":\"\\\"later\\\"\"").doesNotContain("transaction"));
        assertThat(original.run(1, "backup tail --export " + export)).as("a second export").contains("exists already");
        assertThat(node.run(0, "backup verify --at " + Instant.now().truncatedTo(ChronoUnit.MILLIS)))
                .contains("lacks the last records of the cluster before");
    }

    @Test
    void aRestoredNodeThatHasWrittenOnlyToNewTopicsIsComparedWithItsOwnSuccessor() throws Exception {
        broker.close();
        node.run(0, "restore");
        broker = node.startBroker(new FaultyAccessStore());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("created-later", "in the final point")).get();
        }
        awaitPoint();
        original.run(0, "promote --planned");
        broker.close();

        assertThat(node.run(0, "backup tail")).contains("after recovery point 1-", "That is 0 in all");
    }

    @Test
    void aRestoreGivesUpAfterMinutesAndTheSameCommandResumes() throws Exception {
        broker.close();
        node.sleeper = node.clock::skip;
        node.bucket.failDownloads();
        String output = node.launch("restore").awaitExit(1);
        assertThat(output).contains("The bucket has failed for 5 minutes: " + FaultyBucket.FAILURE, "repeat this command");
        assertThat(output.lines().filter(line -> line.contains("Retrying"))).hasSizeBetween(1, 6);
        assertThat(output.lines().filter(line -> line.startsWith("Restoring"))).hasSize(1);

        assertThatThrownBy(this::restoredValues).isInstanceOf(BackupException.class).hasMessageContaining("unfinished restore");
        Files.createFile(node.databaseFile()); // as the refused start of a server does
        node.run(0, "restore");
        assertThat(restoredValues()).containsExactly("first");
    }

    @Test
    void aStandbyOutlastsAnOutageAndAStopAndEndsWithAPlannedSwitch() throws Exception {
        CommandNode.Running standby = node.launch("restore --follow");
        standby.awaitOutput("This node has recovery point");
        node.bucket.failAll();
        Wait.until("several attempts", () -> node.bucket.failures() > 3);
        node.bucket.recover();
        standby.awaitOutput("The bucket works again");
        standby.thread().interrupt();
        assertThat(standby.awaitExit(RecoveryCommands.STOPPED)).contains("Stopped.").containsOnlyOnce(FaultyBucket.FAILURE + ". Retrying");

        standby = node.launch("restore --follow");
        produce("last");
        assertThat(original.run(0, "promote --planned")).contains("The old cluster is fenced", "nothing was lost.");
        assertThat(standby.awaitExit(0)).contains("nothing was lost.");
        assertThat(original.run(0, "backup list")).contains("(final)", "no new server has started yet");
        broker.close();
        assertThat(restoredValues()).containsExactly("first", "last");
    }

    @Test
    void aPromotionCanBeCancelledAndSaysWhenTheFenceIsNotConfirmed() throws Exception {
        node.run(0, "promote --planned");
        assertThat(node.run(0, "promote --cancel")).contains("is cancelled");
        Wait.until("the end of the fence", () -> !BackupStatus.of(broker.broker().metadata().image()).isFenced());
        produce("after the cancellation");
        awaitPoint();

        broker.close();
        node.sleeper = node.clock::skip;
        assertThat(node.run(0, "promote")).contains("has not confirmed the fence. Make sure that it is stopped", "XA:");
        node.run(0, "restore");
        assertThat(restoredValues()).containsExactly("first", "after the cancellation");
    }

    @Test
    void aStandbyIsPromotedWithoutTheBucket() throws Exception {
        CommandNode.Running standby = node.launch("restore --follow");
        standby.awaitOutput("This node has recovery point");
        standby.thread().interrupt();
        standby.awaitExit(RecoveryCommands.STOPPED);
        broker.close();
        node.configs.put("milena.remote.url", "file:" + Files.createDirectory(directory.resolve("new bucket")));

        String listed = node.run(0, "promote --without-bucket");
        assertThat(listed).contains("Nothing is promoted yet");
        assertThat(node.run(1, "promote --without-bucket --point 0-1-1")).contains("cannot reach recovery point 0-1-1");
        assertThat(node.run(0, "promote --without-bucket --point " + lastPoint(listed, 1))).contains("The old cluster is not fenced");
        node.run(0, "restore --follow");
        assertThat(restoredValues()).containsExactly("first");
    }

    @Test
    void aNodeOfAClusterIsToldWhatTheOthersNeed() throws Exception {
        node.kind = Installation.Kind.CLUSTERED;
        node.configs.put("node.id", "5");
        node.configs.put("broker.rack", "c");
        String output = node.run(0, "restore --rehearsal --nodes 5=b,4=a");
        assertThat(output).contains("--point " + lastPoint(output, 1) + " --nodes 4=a,5=b --rehearsal", "Node 4 imports the metadata",
                "has broker.rack=c");
    }
}
