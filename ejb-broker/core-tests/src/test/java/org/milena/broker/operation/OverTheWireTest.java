package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.operation.broker.BrokerRequests;
import org.milena.broker.operation.group.GroupRequests;
import org.milena.broker.operation.record.RecordRequests;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.operation.topic.TopicRequests;
import org.milena.broker.operation.transaction.TransactionRequests;
import org.milena.protocol.PrivateApiKey;

/** Tests that a remote broker could serve the operations: their requests and responses survive serialization. */
class OverTheWireTest extends OperationsFixture {

    /** Sends serialized request frames to the broker, as a client does. */
    static final class SerializingTarget implements RequestTarget {

        private final ApiRegistry apis;
        private final Function<ByteBuffer, CompletionStage<ByteBuffer>> connection;
        private final AtomicInteger correlationIds = new AtomicInteger();

        SerializingTarget(ApiRegistry apis, Function<ByteBuffer, CompletionStage<ByteBuffer>> connection) {
            this.apis = apis;
            this.connection = connection;
        }

        @Override
        public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> response) {
            if (PrivateApiKey.of(request) != null) {
                return sendPrivateRequest(request).thenApply(response::cast).toCompletableFuture();
            }
            ApiKeys key = ApiKeys.forId(request.apiKey());
            short version = apis.get(key).spec().versionOf(request);
            ByteBuffer frame = RequestUtils.serialize(new RequestHeaderData().setRequestApiKey(key.id).setRequestApiVersion(version)
                    .setCorrelationId(correlationIds.incrementAndGet()).setClientId("node"), key.requestHeaderVersion(version), request, version);
            return connection.apply(frame).thenApply(responseFrame -> {
                ByteBufferAccessor in = new ByteBufferAccessor(responseFrame);
                new ResponseHeaderData(in, key.responseHeaderVersion(version));
                ApiMessage body = key.messageType.newResponse();
                body.read(in, version);
                return response.cast(body);
            }).toCompletableFuture();
        }

        private CompletionStage<ApiMessage> sendPrivateRequest(ApiMessage request) {
            short version = apis.of(request).spec().versionOf(request);
            ByteBuffer frame = RequestUtils.serialize(new RequestHeaderData().setRequestApiKey(request.apiKey())
                    .setRequestApiVersion(version)
                    .setCorrelationId(correlationIds.incrementAndGet()).setClientId("node"), PrivateApiKey.REQUEST_HEADER_VERSION, request, version);
            return connection.apply(frame).thenApply(responseFrame -> {
                new ResponseHeaderData(new ByteBufferAccessor(responseFrame), PrivateApiKey.RESPONSE_HEADER_VERSION);
                return PrivateApiKey.of(request).readResponse(responseFrame, version);
            });
        }
    }

    @Test
    void operationsWorkOverSerializedRequests() throws Exception {
        int id = broker.broker().config().get().nodeId();
        RequestRouter router = new RequestRouter(broker.broker().apis(), broker.broker().metadata()::image, caller -> NameLimits.NONE, id,
                new SerializingTarget(broker.broker().apis(), broker.broker().inVmAccess().apply(id, () -> { })), null, new TestGate());
        CoordinatorClient coordinators = new CoordinatorClient(router,
                delayMs -> CompletableFuture.runAsync(() -> { },
                        CompletableFuture.delayedExecutor(delayMs, java.util.concurrent.TimeUnit.MILLISECONDS)));
        TopicOperations topics = new TopicRequests(router, null, null, null);
        RecordOperations records = new RecordRequests(router, broker.broker().environment().clock());
        GroupOperations groups = new GroupRequests(router, coordinators, null, null, null, null);
        TransactionOperations transactions = new TransactionRequests(router, coordinators, () -> { });
        BrokerOperations brokers = new BrokerRequests(router, null, null, null, null);

        get(topics.create(ANNA, new TopicOperations.NewTopic("orders", 1, -1, Map.of("retention.ms", "60000"))));
        get(topics.addPartitions(ANNA, "orders", 2));
        get(topics.alterSettings(ANNA, "orders", Map.of("cleanup.policy", "delete")));
        assertThat(get(topics.settings(ANNA, "orders"))).isEqualTo(get(operations().topics().settings(ANNA, "orders")));
        assertThat(get(topics.list(ANNA, new ListQuery("", 0, 10)))).isEqualTo(get(operations().topics().list(ANNA, new ListQuery("", 0, 10))));
        assertThat(get(topics.describe(ANNA, "orders"))).isEqualTo(get(operations().topics().describe(ANNA, "orders")));
        assertFails(topics.electLeader(ANNA, "orders", 0, false), "ELECTION_NOT_NEEDED",
                "No leader can be elected for partition orders-0: Leader election not needed for topic partition.");

        assertThat(get(records.send(ANNA, "orders", new NewRecord(1, Instant.EPOCH, null, new byte[] {7}, List.of()))).offset()).isZero();
        assertThat(get(records.read(ANNA, new RecordQuery("orders", 1, 0, 10, true))).records()).hasSize(1);
        assertThat(get(records.offsetAt(ANNA, "orders", 1, Instant.EPOCH))).isZero();
        assertThat(get(records.ranges(ANNA, "orders", List.of(0, 1)).get(1))).isEqualTo(new RecordOperations.Range(new Offsets(0, 1, 1), 0));
        assertThat(get(records.deleteBefore(ANNA, "orders", 1, -1))).isEqualTo(1);
        assertThat(get(records.offsets(ANNA, "orders", 1))).isEqualTo(new Offsets(1, 1, 1));

        get(groups.setOffsets(ANNA, "billing", List.of(new NewOffset("orders", 1, 1)), Members.NEW_GROUP));
        assertThat(get(groups.progress(ANNA, "billing"))).containsExactly(new Progress("orders", 1, 1, 1, 1, Duration.ZERO));
        assertThat(get(groups.describe(ANNA, "billing")).state()).isEqualTo("Empty");
        assertThat(get(groups.list(ANNA, new ListQuery("", 0, 10))).total()).isEqualTo(1);
        get(groups.forgetOffsets(ANNA, "billing", "orders"));
        assertFails(transactions.abort(ANNA, "nobody's"), "TRANSACTIONAL_ID_NOT_FOUND", "The transaction of nobody's can't be aborted: "
                + org.apache.kafka.common.protocol.Errors.TRANSACTIONAL_ID_NOT_FOUND.message());
        assertThat(get(transactions.list(ANNA, new ListQuery("", 0, 10))).total()).isZero();

        assertThat(get(brokers.cluster(ANNA))).isEqualTo(get(operations().brokers().cluster(ANNA)));
        assertThat(get(brokers.logDirectories(ANNA, id))).hasSize(1);
        get(topics.delete(ANNA, "orders"));
        assertThat(admin.listTopics().names().get()).isEmpty();
    }
}
