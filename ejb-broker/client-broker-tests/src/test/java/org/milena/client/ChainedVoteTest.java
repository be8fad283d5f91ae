package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.Acl.ResourceType;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.connector.OutboundRecord;
import org.milena.protocol.PrivateApiKey;
import org.milena.testing.Wait;

/** A branch's deferred records and offset travel with the request for its vote. Whatever becomes of that request, its outcome is true. */
class ChainedVoteTest {

    private static final short CHAIN = PrivateApiKey.REQUEST_CHAIN.id();
    private static final short XA = PrivateApiKey.XA_BRANCHES.id();
    private static final Set<Short> OF_BRANCHES = Set.of(CHAIN, XA, ApiKeys.PRODUCE.id, ApiKeys.TXN_OFFSET_COMMIT.id);
    private static final int MAX_MESSAGE_BYTES = 20_000;
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");

    private static EmbeddedBroker broker;

    private final String name = "chained-" + NAMES.incrementAndGet();
    private final ResourceManager manager = new ResourceManager(new ServerProcess(name, "p"), "i");
    private final List<Short> sent = new CopyOnWriteArrayList<>();
    private volatile BiFunction<ByteBuffer, Transport, CompletionStage<ByteBuffer>> network = (frame, transport) -> transport.send(frame);
    private Cluster cluster;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("message.max.bytes", String.valueOf(MAX_MESSAGE_BYTES),
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "allow.everyone.if.no.acl.found", "true"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @AfterEach
    void disconnect() {
        cluster.close();
    }

    /** The first transaction waits for the topics and coordinators, so that the next one needs no retry. */
    private void connect(Way way) throws Exception {
        cluster = new Cluster(new Tampering(way.to(broker)) {
            @Override
            CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport transport) {
                if (OF_BRANCHES.contains(key(frame))) {
                    sent.add(key(frame));
                }
                return network.apply(frame, transport);
            }
        }, new ClientConfig(name, 30_000, 30_000, 100, 300_000, 1_000_000));
        commit(delivery("first"), true);
        sent.clear();
    }

    private TopicIdPartition partition() throws ClientException {
        return new TopicIdPartition(cluster.topic(name, Deadline.after(30_000)).id(), 0, name);
    }

    private Branch delivery(String value, GroupMember member) throws Exception {
        Branch branch = manager.begin(cluster, ResourceManagerTest.xid(), 60_000);
        branch.sendOnCommit(cluster, List.of(OutboundRecord.to(name).value(value)));
        branch.sendOffsetsOnCommit(member, Map.of(partition(), GroupOffset.at(1)));
        return branch;
    }

    private Branch delivery(String value) throws Exception {
        return delivery(value, GroupMember.none(name));
    }

    private void commit(Branch branch, boolean onePhase) throws XAException {
        if (!onePhase) {
            manager.prepare(cluster, branch.xid());
        }
        manager.commit(cluster, branch.xid(), onePhase);
    }

    private List<String> committed() {
        return TopicContents.committed(broker, name).values();
    }

    private static void assertRolledBack(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(XAException.class, e -> assertThat(e.errorCode).isEqualTo(XAException.XA_RBROLLBACK));
    }

    private static CompletionStage<ByteBuffer> lost() {
        return CompletableFuture.failedFuture(new IOException("The connection is lost"));
    }

    @ParameterizedTest
    @EnumSource
    void aDeliveryTakesOneRequestAndItsCommit(Way way) throws Exception {
        connect(way);

        commit(delivery("second"), false);

        assertThat(sent).containsExactly(CHAIN, XA);
        assertThat(committed()).containsExactly("first", "second");
    }

    @Test
    void aRefusedOffsetKeepsTheRecordsFromBeingAppended() throws Exception {
        connect(Way.IN_VM);
        Branch branch = delivery("second", new GroupMember(name, "nobody", 3, null));

        assertRolledBack(() -> commit(branch, true));

        assertThat(branch.offsetsFailure()).hasMessageContaining("The offset of group " + name);
        assertThat(TopicContents.of(broker.properties(), name).values()).containsExactly("first");
    }

    @Test
    void aRefusedRecordKeepsTheOffsetFromBeingCommitted() throws Exception {
        connect(Way.IN_VM);
        Branch branch = delivery("x".repeat(MAX_MESSAGE_BYTES));

        assertRolledBack(() -> commit(branch, true));

        assertThat(branch.doomed().isAboutRecords()).isTrue();
        assertThat(branch.offsetsFailure()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"TOPIC", "GROUP"})
    void eachRequestOfAChainIsAuthorized(ResourceType type) throws Exception {
        connect(Way.SOCKET);
        Acl.Operation denied = type == ResourceType.TOPIC ? Acl.Operation.WRITE : Acl.Operation.READ;
        List<Acl> acls = List.of(new Acl("User:*", "*", Acl.Permission.ALLOW, Acl.Operation.ALL, type, Acl.PatternType.LITERAL, name),
                new Acl("User:*", "*", Acl.Permission.DENY, denied, type, Acl.PatternType.LITERAL, name));
        broker.broker().operations().acls().create(ADMIN, acls).toCompletableFuture().get();
        Branch branch = delivery("second");

        assertRolledBack(() -> commit(branch, false));

        assertThat(sent).startsWith(CHAIN);
        assertThat(TopicContents.of(broker.properties(), name).values()).containsExactly("first");
    }

    @Test
    void aChainCountsAgainstTheQuotaOfItsClient() throws Exception {
        connect(Way.SOCKET);
        Entity client = new Entity(Map.of(Entity.CLIENT_ID, name));
        broker.broker().operations().quotas().alter(ADMIN, client, Map.of(QuotaType.PRODUCER_BYTE_RATE, 10_000.0), Set.of())
                .toCompletableFuture().get();

        Wait.until("a throttled chain", () -> {
            commit(delivery("x".repeat(MAX_MESSAGE_BYTES * 2 / 3)), false);
            Deadline deadline = Deadline.after(30_000);
            return cluster.leader(cluster.nodeIds(deadline).iterator().next(), deadline).isThrottled();
        });

        assertThat(sent).doesNotContain(ApiKeys.PRODUCE.id);
    }

    @Test
    void aBatchThatIsTooLargeIsSentAgainInHalves() throws Exception {
        connect(Way.IN_VM);
        String large = "x".repeat(MAX_MESSAGE_BYTES * 2 / 3);
        Branch branch = delivery(large);
        branch.sendOnCommit(cluster, List.of(OutboundRecord.to(name).value(large)));

        commit(branch, false);

        assertThat(branch.contents().singleBatches()).isFalse();
        assertThat(committed()).containsExactly("first", large, large);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostResponseCommitsOnce(boolean onePhase) throws Exception {
        connect(Way.SOCKET);
        network = (frame, transport) -> Tampering.key(frame) == CHAIN ? transport.send(frame).thenCompose(response -> lost()) : transport.send(frame);

        commit(delivery("second"), onePhase);

        assertThat(sent).doesNotContain(ApiKeys.PRODUCE.id);
        assertThat(committed()).containsExactly("first", "second");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostRequestIsRepeatedInParts(boolean onePhase) throws Exception {
        connect(Way.SOCKET);
        network = (frame, transport) -> Tampering.key(frame) == CHAIN ? lost() : transport.send(frame);

        commit(delivery("second"), onePhase);

        assertThat(committed()).containsExactly("first", "second");
    }

    @Test
    void aRequestThatArrivesLateAndCommitsIsReportedAsCommitted() throws Exception {
        connect(Way.IN_VM);
        AtomicReference<ByteBuffer> late = new AtomicReference<>();
        network = (frame, transport) -> {
            if (Tampering.key(frame) == CHAIN) {
                late.set(frame.putInt(frame.position() + Integer.BYTES, -1)); // a correlation id that no other request has
                return lost();
            }
            ByteBuffer chain = Tampering.key(frame) == ApiKeys.TXN_OFFSET_COMMIT.id ? late.getAndSet(null) : null;
            return chain == null ? transport.send(frame) : transport.send(chain).thenCompose(response -> transport.send(frame));
        };

        commit(delivery("second"), true);

        assertThat(committed()).containsExactly("first", "second");
    }

    @Test
    void aBrokerOfRelease05GetsTheRequestsThatItKnows() throws Exception {
        network = (frame, transport) -> {
            assertThat(Tampering.key(frame) == XA && frame.getShort(frame.position() + Short.BYTES) > 0).isFalse();
            boolean isGreeting = Tampering.key(frame) == ApiKeys.API_VERSIONS.id;
            return transport.send(frame).thenApply(response -> isGreeting ? ofRelease05(response) : response);
        };
        connect(Way.SOCKET);

        commit(delivery("second"), false);

        assertThat(sent).containsExactly(ApiKeys.TXN_OFFSET_COMMIT.id, ApiKeys.PRODUCE.id, XA, XA);
        assertThat(committed()).containsExactly("first", "second");
    }

    private static ByteBuffer ofRelease05(ByteBuffer response) {
        int correlationId = response.getInt();
        ApiVersionsResponseData versions = new ApiVersionsResponseData(new ByteBufferAccessor(response), (short) 3);
        versions.apiKeys().removeIf(api -> api.apiKey() == CHAIN);
        versions.apiKeys().find(XA).setMaxVersion((short) 0);
        ByteBuffer body = MessageUtil.toByteBufferAccessor(versions, (short) 3).buffer();
        return ByteBuffer.allocate(Integer.BYTES + body.remaining()).putInt(correlationId).put(body).flip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "another API", "no response"})
    void aMalformedChainClosesOnlyItsConnection(String fault) throws Exception {
        connect(Way.SOCKET);
        BrokerConnection connection = cluster.any(Deadline.after(30_000));
        RequestChain chain = new RequestChain(connection);
        if (!fault.equals("empty")) {
            chain.add(fault.equals("another API") ? connection.call(ApiKeys.METADATA, (short) 12, new MetadataRequestData())
                    : connection.call(ApiKeys.PRODUCE, (short) 12, new ProduceRequestData()), response -> { });
        }

        assertThatThrownBy(() -> chain.send(Deadline.after(30_000))).isInstanceOf(ClientException.class);

        assertThat(connection.isOpen()).isFalse();
        commit(delivery("second"), false);
        assertThat(committed()).containsExactly("first", "second");
    }
}
