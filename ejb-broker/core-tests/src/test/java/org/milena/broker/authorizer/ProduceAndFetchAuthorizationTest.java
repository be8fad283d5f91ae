package org.milena.broker.authorizer;

import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.TOPIC_AUTHORIZATION_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.testing.TestAuthorizers.client;
import static org.milena.broker.testing.TestAuthorizers.denying;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.fetch.FetchHandler;
import org.milena.broker.handler.produce.ProduceHandler;
import org.milena.broker.log.LogRead;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.network.WireClient;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** Produce and Fetch refuse a denied topic and serve the others. Version 12 of both names its topics, and version 13 uses their ids. */
class ProduceAndFetchAuthorizationTest {

    private static final int BY_NAME = 12;
    private static final int BY_ID = 13;
    private static final Authorization ANNA = new Authorization(Authorizer.ALLOW_ALL, client("anna"));
    private static final Authorization ANNA_RESTRICTED = new Authorization(denying(Resource.topic("secret")), client("anna"));
    private static final Authorization BOB = new Authorization(Authorizer.ALLOW_ALL, client("bob"));

    private static EmbeddedBroker broker;
    private static ReplicaManager replicas;
    private static ExecutorService loop;

    private final List<TopicPartition> addedToTransaction = new CopyOnWriteArrayList<>();
    private final ProduceHandler produce = new ProduceHandler(replicas, TopicMetrics.NONE, (id, producer, epoch, partitions, add) -> {
        addedToTransaction.addAll(partitions);
        return CompletableFuture.completedFuture(partitions.stream().collect(Collectors.toMap(each -> each, each -> Errors.INVALID_TXN_STATE)));
    });
    private final FetchHandler fetch = new FetchHandler(replicas, TopicMetrics.NONE, BrokerClock.SYSTEM, 10, 1 << 20, 64 << 20);

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir);
        replicas = broker.broker().replicas();
        loop = Executors.newSingleThreadExecutor();
        CreateTopicsRequestData create = new CreateTopicsRequestData().setTimeoutMs(30_000);
        List.of("open", "secret").forEach(name -> create.topics()
                .add(new CreateTopicsRequestData.CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 1)));
        try (WireClient client = new WireClient(broker.port())) {
            client.call(ApiKeys.CREATE_TOPICS, 7, create);
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
        loop.shutdown();
    }

    @ParameterizedTest
    @ValueSource(ints = {BY_NAME, BY_ID})
    void produceAppendsOnlyToAllowedTopics(int version) throws Exception {
        long open = logEndOffset("open");
        long secret = logEndOffset("secret");
        ProduceResponseData response = call(produce, ANNA_RESTRICTED, version, produceRequest(version, null, "secret", "open"));
        assertThat(errors(response)).containsExactly(TOPIC_AUTHORIZATION_FAILED, NONE);
        assertThat(logEndOffset("open")).isEqualTo(open + 1);
        assertThat(logEndOffset("secret")).isEqualTo(secret);
        assertThat(response.toString().contains("secret")).as("the name is revealed only to a client that sent it").isEqualTo(version == BY_NAME);
    }

    @Test
    void aDeniedTopicIsNotAddedToTheTransaction() throws Exception {
        ProduceResponseData response = call(produce, ANNA_RESTRICTED, BY_NAME, produceRequest(BY_NAME, "tx", "secret", "open"));
        assertThat(errors(response)).containsExactly(TOPIC_AUTHORIZATION_FAILED, Errors.INVALID_TXN_STATE);
        assertThat(addedToTransaction).containsExactly(new TopicPartition("open", 0));
    }

    @Test
    void aDeniedTransactionalIdFailsTheWholeRequest() {
        Authorization sender = new Authorization(denying(Resource.transactionalId("tx")), client("anna"));
        assertThatThrownBy(() -> call(produce, sender, BY_NAME, produceRequest(BY_NAME, "tx", "open")))
                .hasCauseInstanceOf(TransactionalIdAuthorizationException.class);
        assertThat(addedToTransaction).isEmpty();
    }

    @Test
    void aDenialDoesNotRevealWhetherTheTopicExists() throws Exception {
        Authorization sender = new Authorization(denying(Resource.topic("missing")), client("anna"));
        assertThat(errors(this.<ProduceResponseData, ProduceRequestData>call(produce, sender, BY_NAME, produceRequest(BY_NAME, null, "missing"))))
                .containsExactly(TOPIC_AUTHORIZATION_FAILED);
        assertThat(errors(fetch(sender, BY_NAME, 0, -1, "missing"))).containsExactly(TOPIC_AUTHORIZATION_FAILED);
        assertThat(errors(fetch(sender, BY_ID, 0, -1, "missing"))).containsExactly(Errors.UNKNOWN_TOPIC_ID);
    }

    @ParameterizedTest
    @ValueSource(ints = {BY_NAME, BY_ID})
    void fetchReturnsOnlyTheRecordsOfAllowedTopics(int version) throws Exception {
        call(produce, ANNA, version, produceRequest(version, null, "secret", "open"));
        FetchResponseData response = fetch(ANNA_RESTRICTED, version, 0, -1, "secret", "open");
        assertThat(errors(response)).containsExactly(TOPIC_AUTHORIZATION_FAILED, NONE);
        assertThat(partitions(response)).extracting(partition -> partition.records().sizeInBytes() > 0).containsExactly(false, true);
        assertThat(partitions(response).get(0).highWatermark()).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(ints = {BY_NAME, BY_ID})
    void anIncrementalFetchIsAuthorizedForTopicsThatItDoesNotName(int version) throws Exception {
        FetchResponseData first = fetch(ANNA, version, 0, 0, "secret");
        assertThat(errors(first)).containsExactly(NONE);
        assertThat(errors(fetch(ANNA_RESTRICTED, version, first.sessionId(), 1))).containsExactly(TOPIC_AUTHORIZATION_FAILED);
        assertThat(errors(fetch(ANNA, version, first.sessionId(), 2))).as("allowed again").containsExactly(NONE);
    }

    @Test
    void anotherPrincipalCanNeitherUseNorCloseASession() throws Exception {
        int session = fetch(ANNA, BY_NAME, 0, 0, "open").sessionId();
        assertThat(fetch(BOB, BY_NAME, session, 1).errorCode()).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
        fetch(BOB, BY_NAME, session, -1);
        assertThat(fetch(ANNA, BY_NAME, session, 1).sessionId()).isEqualTo(session);
        fetch(ANNA, BY_NAME, session, -1);
        assertThat(fetch(ANNA, BY_NAME, session, 2).errorCode()).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
    }

    @Test
    void aPrincipalThatMayDoEverythingCostsOneCheckPerRequest() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        Authorization superUser = new Authorization(new Authorizer() {
            @Override
            public Decision authorize(Principal principal, Operation operation, Resource resource) {
                throw new AssertionError("Authorized " + resource);
            }

            @Override
            public boolean allowsEverything(Principal principal) {
                checks.incrementAndGet();
                return true;
            }
        }, client("anna"));
        call(produce, superUser, BY_ID, produceRequest(BY_ID, null, "secret", "open"));
        fetch(superUser, BY_ID, 0, -1, "secret", "open");
        assertThat(checks).hasValue(2);
    }

    private static long logEndOffset(String topic) {
        return replicas.partition(topic, 0).log().logEndOffset();
    }

    private static String name(int version, String topic) {
        return version == BY_NAME ? topic : "";
    }

    private static Uuid id(int version, String topic) {
        TopicImage image = replicas.metadata().topic(topic);
        return version == BY_NAME ? Uuid.ZERO_UUID : image == null ? new Uuid(7, 7) : image.id();
    }

    private static ProduceRequestData produceRequest(int version, String transactionalId, String... topics) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000).setTransactionalId(transactionalId);
        for (String topic : topics) {
            SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[10]);
            MemoryRecords records = transactionalId == null ? MemoryRecords.withRecords(Compression.NONE, record)
                    : MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short) 0, 0, record);
            request.topicData().add(new ProduceRequestData.TopicProduceData().setName(name(version, topic)).setTopicId(id(version, topic))
                    .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
        }
        return request;
    }

    private FetchResponseData fetch(Authorization sender, int version, int session, int epoch, String... topics) throws Exception {
        FetchRequestData request = new FetchRequestData().setSessionId(session).setSessionEpoch(epoch).setMaxWaitMs(30_000);
        for (String topic : topics) {
            request.topics().add(new FetchRequestData.FetchTopic().setTopic(name(version, topic)).setTopicId(id(version, topic))
                    .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(10_000))));
        }
        FetchResponseData response = call(fetch, sender, version, request);
        partitions(response).stream().map(FetchResponseData.PartitionData::records).filter(LogRead.class::isInstance)
                .forEach(records -> ((LogRead) records).release());
        return response;
    }

    private static List<FetchResponseData.PartitionData> partitions(FetchResponseData response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream()).toList();
    }

    private static List<Errors> errors(FetchResponseData response) {
        return partitions(response).stream().map(partition -> Errors.forCode(partition.errorCode())).toList();
    }

    private static List<Errors> errors(ProduceResponseData response) {
        List<Errors> errors = new ArrayList<>();
        response.responses().forEach(topic -> topic.partitionResponses().forEach(partition -> errors.add(Errors.forCode(partition.errorCode()))));
        return errors;
    }

    /** No timer fires, so that no result depends on the speed of the machine. */
    @SuppressWarnings("unchecked")
    private <R, Q extends ApiMessage> R call(RequestHandler<Q> handler, Authorization sender, int version, Q request) throws Exception {
        CompletableFuture<Object> response = new CompletableFuture<>();
        Map<String, Object> values = Map.of("authorization", sender, "principal", sender.principal().identity(), "member", -1,
                "apiVersion", (short) version, "clientId", "test", "connectionId", "test", "listenerName", "PLAINTEXT", "executor", loop,
                "schedule", (Timer.Task) () -> { });
        RequestContext context = (RequestContext) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RequestContext.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "reply" -> response.complete(arguments[0]);
                    case "fail" -> response.completeExceptionally((Throwable) arguments[0]);
                    default -> method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : values.get(method.getName());
                });
        loop.submit(() -> handler.handle(context, request)).get(30, TimeUnit.SECONDS);
        return (R) response.get(30, TimeUnit.SECONDS);
    }
}
