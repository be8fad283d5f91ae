package org.milena.web.alerts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.testing.CertificateAuthority;

/** The states that clients bring about: lag, held and lost records, records that wait in queues, and unfinished transactions. */
final class ClientScenes {

    private static final Duration OVER_A_DAY = Duration.ofHours(25);
    private static final String DELAYED = "milena.share.delayed.delivery.enable";
    private static final String RETENTION_GROUPS = "milena.retention.groups";
    private static final String MAX_HELD = "milena.retention.max.held.bytes";

    private ClientScenes() {
    }

    static Standalone stage(Path directory) throws Exception {
        writeCertificate(directory, Instant.now().plus(Duration.ofDays(365)));
        return new Standalone(directory, Map.of("listeners", ",SSL://127.0.0.1:0", "ssl.keystore.type", "PEM", "milena.tls.provider", "jdk",
                "ssl.keystore.location", directory.resolve("broker.pem").toString()));
    }

    static List<AlertScene<Standalone>> all() {
        return List.of(new AlertScene<>("certificates, transactions and requests", Duration.ofMinutes(11), OVER_A_DAY, transactions()),
                new AlertScene<>("an expired certificate", Duration.ZERO, Duration.ZERO, List.of(expiredCertificate())),
                new AlertScene<>("consumer groups", Duration.ofMinutes(8), OVER_A_DAY, consumerGroups()),
                new AlertScene<>("share groups", Duration.ofMinutes(3), OVER_A_DAY, shareGroups()));
    }

    private static State<Standalone> state(String rule, String labels, String overview) {
        return State.of(Standalone.class, rule, labels, overview);
    }

    /** A state of a consumer group and its topic, which have the same name. The group has committed the offset 0. */
    private static State<Standalone> consumer(String rule, String name, String overview, String... topicConfigs) {
        return state(rule, "topic=\"" + name + "\"", overview).prepare(stage -> {
            stage.clients.create(name, topicConfigs);
            stage.clients.commitEnd(name);
        }).leave(stage -> stage.clients.commitEnd(name));
    }

    /** The same for a share group. */
    private static State<Standalone> queue(String rule, String name, String overview, String... groupConfigs) {
        return state(rule, "group=\"" + name + "\"", overview).prepare(stage -> {
            stage.clients.create(name);
            stage.clients.create(name + ".dead", "max.message.bytes", "1000");
            stage.clients.resetToEnd(name);
            stage.clients.configure(Type.GROUP, name, Clients.pairs(groupConfigs));
        }).leave(stage -> stage.clients.resetToEnd(name));
    }

    private static List<State<Standalone>> consumerGroups() {
        return List.of(
                consumer("MilenaConsumerLagHigh", "behind", "Group behind has a lag of 10,001")
                        .enter(stage -> stage.clients.send("behind", 10_001, 1)),
                consumer("MilenaConsumerStalled", "stuck", "Group stuck has not advanced").enter(stage -> {
                    stage.clients.send("stuck", 1, 1);
                    stage.clients.hangConsumer("stuck");
                }).keepUp(stage -> stage.sampleLag(1)).leave(stage -> stage.clients.commit("stuck")),
                state("MilenaConsumerNotCommitting", "topic=\"first\"", "Group first has members, but has committed no offset .* with 499 messages")
                        .prepare(stage -> stage.clients.create("first")).enter(stage -> {
                            stage.clients.send("first", 499, 1);
                            stage.clients.hangConsumer("first");
                        }).leave(stage -> stage.clients.commit("first")),
                consumer("MilenaRetentionRefusesProducers", "full", "Topic full refuses producers", RETENTION_GROUPS, "full", MAX_HELD, "10000")
                        .enter(stage -> stage.clients.send("full", 1, 10_000)),
                consumer("MilenaRetentionNearLimit", "tight", "Group tight holds 9.1 KB .* refuses producers at 10 KB", RETENTION_GROUPS, "tight",
                        MAX_HELD, "10000").enter(stage -> stage.clients.send("tight", 1, 9_000)),
                consumer("MilenaRetentionOverdue", "old", "Group old holds .* beyond its retention", RETENTION_GROUPS, "old", "retention.ms", "60000")
                        .enter(stage -> stage.clients.send("old", 1, 1)),
                consumer("MilenaConsumerSkippedRecords", "lost", "Group lost skipped up to 5|Topic lost deleted up to 5").enter(stage -> {
                    stage.sampleLag(1);
                    stage.clients.send("lost", 5, 1);
                    stage.clients.deleteRecords("lost");
                }),
                state("MilenaListenerBlocked", "group=\"stuck\"", "Listener paid \\(shop, web-1\\) of group stuck is stuck")
                        .keepUp(stage -> stage.wire().reportListener("stuck", "STUCK"))
                        .leave(stage -> stage.wire().reportListener("stuck", "RUNNING")));
    }

    private static List<State<Standalone>> shareGroups() {
        return List.of(
                queue("MilenaShareGroupLagHigh", "backlog", "Group backlog has a lag of 10,001")
                        .enter(stage -> stage.clients.send("backlog", 10_001, 1)),
                queue("MilenaShareGroupStalled", "hung", "Group hung has not advanced").enter(stage -> {
                    stage.clients.send("hung", 1, 1);
                    stage.clients.hangShareConsumer("hung");
                }).keepUp(stage -> stage.sampleLag(2)).leave(stage -> {
                    stage.clients.stopMember("hung");
                    stage.wire().rejectNext("hung", "");
                }),
                queue("MilenaShareGroupWaitingLimit", "crowded", "Share group crowded has more than 1 waiting", DELAYED, "true",
                        "milena.share.max.waiting.records", "1").enter(stage -> passOver(stage, "crowded", "2200-01-01T00:00:00Z", 3)),
                queue("MilenaShareGroupInvalidDeliveryTime", "undated", "Share group undated has messages without a valid .* undated-0: 1\\.",
                        DELAYED, "true").enter(stage -> passOver(stage, "undated", "tomorrow", 1)).leave(stage -> stage.console().operations()
                        .shareGroups().deliverNow(Standalone.ANNA, "undated", new PartitionName("undated", 0), 0).toCompletableFuture().join()),
                queue("MilenaShareGroupSelectorFailing", "picky", "A selector of share group picky").enter(ClientScenes::exceedSelector),
                queue("MilenaShareGroupSkippedRecords", "gone", "Share group gone skipped up to 5").enter(ClientScenes::skipRecords),
                queue("MilenaDeadLettersBlocked", "failed", "Share group failed cannot write", "errors.deadletterqueue.topic.name", "failed.dead",
                        "errors.deadletterqueue.copy.record.enable", "true").enter(stage -> {
                            stage.clients.send("failed", 1, 5_000);
                            stage.wire().rejectNext("failed", "");
                        }).leave(stage -> stage.clients.configure(Type.TOPIC, "failed.dead", Map.of("max.message.bytes", "100000"))));
    }

    /** Sends records with a delivery time, and lets a member fetch the record behind them. */
    private static void passOver(Standalone stage, String topic, String time, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            stage.clients.producer.send(withHeader(topic, "milena.deliver-at", time)).get();
        }
        stage.clients.send(topic, 1, 1);
        stage.wire().rejectNext(topic, "");
    }

    private static void exceedSelector(Standalone stage) throws Exception {
        try (var producer = new KafkaProducer<>(stage.clients.with("compression.type", "gzip", "max.request.size", "10000000"),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(withHeader("picky", "text", "a".repeat(5 << 20))).get();
            producer.send(withHeader("picky", "text", "ab")).get();
        }
        stage.wire().rejectNext("picky", "text LIKE 'a%'");
    }

    private static void skipRecords(Standalone stage) throws Exception {
        stage.clients.send("gone", 5, 1);
        stage.clients.deleteRecords("gone");
        stage.clients.send("gone", 1, 1);
        stage.wire().rejectNext("gone", "");
    }

    private static ProducerRecord<byte[], byte[]> withHeader(String topic, String name, String value) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, new byte[1]);
        record.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    private static List<State<Standalone>> transactions() {
        AtomicReference<BranchRequest> branch = new AtomicReference<>();
        return List.of(
                state("MilenaXaBranchInDoubt", "", "XA transactions in doubt: 1").enter(stage -> branch.set(PreparedBranches.prepare(stage.broker(),
                        "payments", 1, "till", new BranchId(7, new byte[] {1}, new byte[] {2}), "web-1")))
                        .leave(stage -> PreparedBranches.commit(stage.broker(), branch.get())),
                state("MilenaHangingTransaction", "", "Partition payments-0 has a transaction that is open beyond"),
                state("MilenaTransactionSplit", "", "A transaction of Orders.paid on web-1 was split")
                        .enter(stage -> stage.wire().reportSplit("Orders.paid")),
                state("MilenaCommitPending", "server=\"web-1\"", "A commit of web-1 to db-1/orders has been pending for 3 min")
                        .keepUp(stage -> stage.wire().reportPendingCommit(Duration.ofMinutes(3))),
                state("MilenaRequestsFailing", "", "requests for topic strict keep failing").prepare(stage -> stage.clients.create("strict"))
                        .keepUp(ClientScenes::sendFromTheFuture).growing("kafka_server_brokertopicmetrics_failedproducerequests_total"),
                state("MilenaCertificateExpiresSoon", "listener=\"SSL\"", "The certificate .* of listener SSL on broker 1 expires in")
                        .enter(stage -> writeCertificate(stage.directory(), Instant.now().plus(Duration.ofDays(10))))
                        .leave(stage -> writeCertificate(stage.directory(), Instant.now().plus(Duration.ofDays(365)))));
    }

    /** The listener would refuse an expired certificate of its own, so it is the issuer's that has expired. */
    private static State<Standalone> expiredCertificate() {
        return state("MilenaCertificateExpired", "listener=\"SSL\"", "CN=issuer .*expired").enter(stage -> {
            Instant longAgo = Instant.now().minus(Duration.ofDays(300));
            X509Bundle issuer = new CertificateAuthority().issue("CN=issuer",
                    builder -> builder.setIsCertificateAuthority(true).notBefore(longAgo).notAfter(longAgo.plus(Duration.ofDays(200))));
            install(stage.directory(), new CertificateBuilder().subject("CN=broker").addSanDnsName("localhost").notBefore(longAgo)
                    .notAfter(Instant.now().plus(Duration.ofDays(365))).buildIssuedBy(issuer));
        }).leave(stage -> writeCertificate(stage.directory(), Instant.now().plus(Duration.ofDays(365))));
    }

    private static void sendFromTheFuture(Standalone stage) {
        long timestamp = Instant.now().plus(Duration.ofDays(365)).toEpochMilli();
        assertThatThrownBy(stage.clients.producer.send(new ProducerRecord<>("strict", 0, timestamp, null, new byte[1]))::get)
                .hasCauseInstanceOf(InvalidTimestampException.class);
    }

    private static void writeCertificate(Path directory, Instant notAfter) throws Exception {
        install(directory, new CertificateAuthority().issue("CN=broker",
                builder -> builder.addSanDnsName("localhost").notBefore(Instant.now().minus(Duration.ofDays(300))).notAfter(notAfter)));
    }

    private static void install(Path directory, X509Bundle certificate) throws Exception {
        Path next = CertificateAuthority.writePemKeystore(certificate, directory.resolve("next.pem"));
        Files.move(next, directory.resolve("broker.pem"), StandardCopyOption.ATOMIC_MOVE);
    }
}
