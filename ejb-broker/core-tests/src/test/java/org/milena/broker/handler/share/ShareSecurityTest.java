package org.milena.broker.handler.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.handler.share.ShareWire.ACCEPT;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData;
import org.milena.protocol.message.TxnShareAcknowledgeRequestData.AcceptedRange;
import org.milena.protocol.message.TxnShareAcknowledgeResponseData;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** Share fetches and acknowledgements under ACLs, quotas and TLS. */
class ShareSecurityTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");

    @TempDir
    Path dir;

    private static List<Acl> allow(Acl.Operation operation, Acl.ResourceType type, String name) {
        return List.of(Acl.allow("User:ANONYMOUS", operation, type, Acl.PatternType.LITERAL, name));
    }

    private static Errors acknowledgeInTransaction(ShareWire member, ShareQueue queue, long first, long last) throws Exception {
        TxnShareAcknowledgeRequestData request = new TxnShareAcknowledgeRequestData().setTransactionalId("tx").setProducerId(1L)
                .setProducerEpoch((short) 0).setGroupId(queue.name).setMemberId(member.member).setTopicId(queue.topicId)
                .setPartition(0).setBackoffMs(0);
        request.ranges().add(new AcceptedRange().setFirstOffset(first).setLastOffset(last));
        member.wire.send(PrivateMessages.frame(request, 0));
        return Errors.forCode(PrivateMessages.response(member.wire.receive(), new TxnShareAcknowledgeResponseData()).errorCode());
    }

    /** @param rate null removes the quota */
    private static void setFetchQuota(EmbeddedBroker broker, Double rate) {
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "wire"));
        var change = new ClientQuotaAlteration(client, List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", rate)));
        broker.broker().topics().alterClientQuotas(new AlterClientQuotasRequest.Builder(List.of(change), false).build().data()).join();
    }

    @Test
    void everyRequestNeedsReadOnTheGroupAndTheTopic() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir); Admin admin = Admin.create(broker.properties())) {
            ShareQueue queue = new ShareQueue(broker, admin);
            queue.append(2, 1);
            AclOperations acls = broker.broker().operations().acls();
            List<Acl> readTopic = allow(Acl.Operation.READ, Acl.ResourceType.TOPIC, queue.name);
            acls.setMode(ADMIN, AclMode.ENFORCE).toCompletableFuture().join();
            try (ShareWire a = queue.member()) {
                assertThat(a.fetch(1, request -> { }).errorCode()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
                assertThat(a.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
                assertThat(acknowledgeInTransaction(a, queue, 0, 0)).isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
                acls.create(ADMIN, allow(Acl.Operation.WRITE, Acl.ResourceType.TRANSACTIONAL_ID, "tx")).toCompletableFuture().join();
                assertThat(acknowledgeInTransaction(a, queue, 0, 0)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);

                acls.create(ADMIN, allow(Acl.Operation.READ, Acl.ResourceType.GROUP, queue.name)).toCompletableFuture().join();
                acls.create(ADMIN, readTopic).toCompletableFuture().join();
                a.epoch = 0;
                assertThat(a.take(1)).isEqualTo("0-0x1");
                assertThat(acknowledgeInTransaction(a, queue, 0, 1)).isEqualTo(Errors.INVALID_RECORD_STATE);
                assertThat(acknowledgeInTransaction(a, queue, 1, 0)).isEqualTo(Errors.INVALID_REQUEST);

                acls.delete(ADMIN, readTopic).toCompletableFuture().join();
                assertThat(ShareWire.acquired(ShareWire.partition(a.fetch(1, request -> request.topics().clear()))))
                        .isEqualTo("TOPIC_AUTHORIZATION_FAILED");
                assertThat(a.acknowledge(0, 0, ACCEPT)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
                assertThat(acknowledgeInTransaction(a, queue, 0, 0)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
                assertThat(queue.statistics().acquired()).isEqualTo(1);
            }
        }
    }

    @Test
    void aFetchOverItsQuotaIsThrottledAndUsesUpNoDelivery() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("quota.window.size.seconds", "600"));
             Admin admin = Admin.create(broker.properties())) {
            ShareQueue queue = new ShareQueue(broker, admin);
            queue.append(1, 100_000);
            queue.append(1, 100_000);
            setFetchQuota(broker, 1.0);
            try (ShareWire a = queue.member(); ShareWire b = queue.member(); ShareWire c = queue.member()) {
                assertThat(a.take(1)).isEqualTo("0-0x1");
                ShareFetchResponseData throttled = b.fetch(1, request -> { });
                assertThat(throttled.throttleTimeMs()).isPositive();
                assertThat(ShareWire.acquired(ShareWire.partition(throttled))).isEmpty();

                setFetchQuota(broker, null);
                assertThat(c.take(1)).isEqualTo("1-1x1");
            }
        }
    }

    /** With one log directory the records are read from the files while they are encrypted. With two they are copied by the directory's threads. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void kafkasShareConsumerReadsOverTls(int directories) throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        Map<String, String> config = Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0", "ssl.keystore.location",
                CertificateAuthority.writePemKeystore(authority.issue("CN=broker"), dir.resolve("broker.pem")).toString(),
                "log.dirs", dir.resolve("a") + (directories == 1 ? "" : "," + dir.resolve("b")));
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), config);
             Admin admin = Admin.create(broker.properties())) {
            ShareQueue queue = new ShareQueue(broker, admin);
            for (int i = 0; i < 4; i++) {
                queue.append(100, 7_001);
            }
            Properties client = broker.properties("bootstrap.servers", broker.bootstrap("SSL"), "security.protocol", "SSL", "ssl.truststore.type",
                    "PEM", "ssl.truststore.location", authority.writePemTruststore(dir.resolve("ca.pem")).toString(), "group.id", queue.name,
                    "share.acquire.mode", "record_limit", "max.poll.records", "130", "fetch.max.wait.ms", "20");
            List<Long> offsets = new ArrayList<>();
            try (var consumer = new KafkaShareConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                consumer.subscribe(List.of(queue.name));
                Wait.until("all records are accepted", () -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> offsets.add(record.offset()));
                    return queue.startOffset() == 400;
                });
            }
            assertThat(offsets).containsAll(LongStream.range(0, 400).boxed().toList());
        }
    }
}
