package org.milena.broker.quota;

import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.milena.broker.api.security.QuotaType.CONSUMER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.CONTROLLER_MUTATION_RATE;
import static org.milena.broker.api.security.QuotaType.PRODUCER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.REQUEST_PERCENTAGE;
import static org.milena.broker.network.WireClient.frame;
import static org.milena.broker.quota.QuotaFixture.entity;
import static org.milena.broker.quota.QuotaWire.concat;
import static org.milena.broker.quota.QuotaWire.create;
import static org.milena.broker.quota.QuotaWire.fetch;
import static org.milena.broker.quota.QuotaWire.produce;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/**
 * Throttling on the wire. The shared broker's samples last a day, so no time that passes during a test changes an outcome: a limit of one byte per
 * second allows 86,400 bytes.
 */
class ThrottlingTest {

    private static final short EXCEEDED = Errors.THROTTLING_QUOTA_EXCEEDED.code();
    private static final short NONE = 0;

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("quota.window.num", "2", "quota.window.size.seconds", "86400"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @AfterEach
    void removeQuotas() {
        QuotaFixture.removeAll(broker);
    }

    private static void limit(QuotaType type, double limit) {
        QuotaFixture.set(broker, entity("client-id", "wire"), type, limit);
    }

    /** On a new connection, which is not muted. */
    private static ApiMessage call(int version, ApiMessage request) throws IOException {
        try (WireClient client = new WireClient(broker.port())) {
            return client.call(ApiKeys.forId(request.apiKey()), version, request);
        }
    }

    private static long endOffset(String topic) {
        return broker.broker().replicas().partition(topic, 0).log().logEndOffset();
    }

    @Test
    void aThrottledProduceIsAppendedAndLaterFramesWaitUntilTheClientCloses() throws IOException {
        call(7, create(1, "produced"));
        try (WireClient client = new WireClient(broker.port())) {
            assertThat(((ProduceResponseData) client.call(PRODUCE, 9, produce("produced", 1, 100_000))).throttleTimeMs()).isZero();
            limit(PRODUCER_BYTE_RATE, 1);
            client.send(concat(frame(PRODUCE, 3, 1, produce("produced", 1, 200_000)), frame(PRODUCE, 9, 2, produce("produced", 1, 10))));
            assertThat(((ProduceResponseData) client.receive(PRODUCE, 3, 1)).throttleTimeMs()).isBetween(100_000_000, 114_000_000);
        }
        Wait.until("the muted connection is closed", () -> broker.broker().server().connectionCount() == 0);
        assertThat(endOffset("produced")).isEqualTo(2);

        ByteArrayOutputStream metrics = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(metrics, null);
        assertThat(metrics.toString(StandardCharsets.UTF_8)).contains("milena_quota_throttles_total{resource=\"Produce\"} 1",
                "kafka_server_quota_throttle_time{clientId=\"wire\",resource=\"Produce\",user=\"\"} 1.1", "kafka_server_quota_byte_rate{");
    }

    @Test
    void aThrottledFetchIsEmptyAndItsSessionCountsNothingAsSent() throws IOException {
        call(7, create(1, "fetched"));
        for (int i = 0; i < 3; i++) {
            call(9, produce("fetched", 1, 60_000));
        }
        limit(CONSUMER_BYTE_RATE, 1);
        FetchResponseData capped = (FetchResponseData) call(12, fetch("fetched", 0, 0, 0));
        assertThat(capped.throttleTimeMs()).isZero();
        assertThat(capped.responses().get(0).partitions().get(0).records().sizeInBytes()).isBetween(60_000, 86_400);

        FetchResponseData full = (FetchResponseData) call(12, fetch("fetched", 1, 0, 0));
        assertThat(full.sessionId()).isZero();
        call(9, produce("fetched", 1, 10));
        FetchResponseData incremental = (FetchResponseData) call(12, fetch("fetched", 1, capped.sessionId(), 1));
        assertThat(incremental.sessionId()).isEqualTo(capped.sessionId());
        assertThat(List.of(full, incremental)).allSatisfy(response -> {
            assertThat(response.responses()).isEmpty();
            assertThat(response.throttleTimeMs()).isPositive();
        });

        FetchResponseData atTheEnd = (FetchResponseData) call(12, fetch("fetched", 4, capped.sessionId(), 2));
        assertThat(atTheEnd.throttleTimeMs()).as("the throttled fetches were not charged").isZero();
        assertThat(atTheEnd.responses().get(0).partitions().get(0).highWatermark()).isEqualTo(4);
    }

    @Test
    void mutationsInDebtAreRefusedOrThrottledByVersion() throws IOException {
        limit(CONTROLLER_MUTATION_RATE, 1e-6);
        call(7, create(2, "validated").setValidateOnly(true));
        call(7, create(2, "invalid name"));
        CreateTopicsResponseData strict = (CreateTopicsResponseData) call(6, create(1, "first", "second"));
        assertThat(strict.topics()).extracting(topic -> topic.name(), topic -> topic.errorCode())
                .containsExactly(tuple("first", NONE), tuple("second", EXCEEDED));
        assertThat(strict.throttleTimeMs()).isBetween(990_000_000, 1_000_000_000);

        CreateTopicsResponseData old = (CreateTopicsResponseData) call(5, create(1, "second"));
        assertThat(old.topics().find("second").errorCode()).isEqualTo(NONE);
        assertThat(old.throttleTimeMs()).isGreaterThan(1_900_000_000);

        CreatePartitionsRequestData grow = new CreatePartitionsRequestData().setTimeoutMs(60_000);
        grow.topics().add(new CreatePartitionsRequestData.CreatePartitionsTopic().setName("first").setCount(2).setAssignments(null));
        assertThat(((CreatePartitionsResponseData) call(3, grow)).results()).extracting(topic -> topic.errorCode()).containsExactly(EXCEEDED);
        assertThat(((CreatePartitionsResponseData) call(2, grow)).results()).extracting(topic -> topic.errorCode()).containsExactly(NONE);

        Uuid id = broker.broker().metadata().image().topic("first").id();
        DeleteTopicsRequestData byId = new DeleteTopicsRequestData().setTimeoutMs(60_000)
                .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setTopicId(id)));
        DeleteTopicsRequestData byName = new DeleteTopicsRequestData().setTimeoutMs(60_000).setTopicNames(List.of("first"));
        assertThat(((DeleteTopicsResponseData) call(6, byId)).responses()).extracting(topic -> topic.errorCode()).containsExactly(EXCEEDED);
        assertThat(((DeleteTopicsResponseData) call(5, byName)).responses()).extracting(topic -> topic.errorCode()).containsExactly(EXCEEDED);
        assertThat(((DeleteTopicsResponseData) call(4, byName)).responses()).extracting(topic -> topic.errorCode()).containsExactly(NONE);
    }

    /** Its clock advances by a microsecond with each reading, so its windows do not move, while pauses end by the event loop's timer. */
    private static EmbeddedBroker startSlow(Path dir, Map<String, String> config) {
        AtomicLong nanos = new AtomicLong();
        return EmbeddedBroker.start(dir, new InMemoryMetadataStore(), config, Thread::new, new BrokerClock() {
            @Override
            public long millis() {
                return System.currentTimeMillis();
            }

            @Override
            public long nanoTime() {
                return nanos.addAndGet(1_000);
            }
        });
    }

    @Test
    void aHeldConnectionIsServedOrClosed(@TempDir Path dir) throws IOException {
        try (EmbeddedBroker slow = startSlow(dir, Map.of("quota.window.num", "2", "max.connection.creation.rate", "1"))) {
            for (int i = 0; i < 3; i++) {
                served(slow.port()).close();
            }
            QuotaFixture.set(slow, entity("ip", "127.0.0.1"), QuotaType.CONNECTION_CREATION_RATE, 1);
            served(slow.port()).close();
            try (WireClient client = new WireClient(slow.port())) {
                client.send(frame(API_VERSIONS, 2, 1, new ApiVersionsRequestData()));
                assertThat(client.closedByServer()).isTrue();
            }
        }
    }

    @Test
    void applicationsInTheServerAreExempt() throws Exception {
        call(7, create(1, "inside"));
        limit(PRODUCER_BYTE_RATE, 1);
        var connection = broker.broker().inVmAccess().apply(null, () -> { });
        try (AutoCloseable closing = (AutoCloseable) connection) {
            ByteBuffer response = connection.apply(frame(PRODUCE, 9, 1, produce("inside", 1, 200_000)).position(4).slice())
                    .toCompletableFuture().get();
            ResponseHeader.parse(response, PRODUCE.responseHeaderVersion((short) 9));
            assertThat(new ProduceResponseData(new ByteBufferAccessor(response), (short) 9).throttleTimeMs()).isZero();
        }
        assertThat(endOffset("inside")).isEqualTo(1);
    }

    @Test
    void aMuteEndsAndLosesNothing(@TempDir Path dir) throws IOException {
        try (EmbeddedBroker slow = startSlow(dir, Map.of())) {
            QuotaFixture.set(slow, entity("user", null), PRODUCER_BYTE_RATE, 1_000);
            try (WireClient client = new WireClient(slow.port())) {
                client.call(CREATE_TOPICS, 7, create(1, "unacked"));
                client.send(concat(frame(PRODUCE, 9, 1, produce("unacked", 0, 10_300)), frame(PRODUCE, 9, 2, produce("unacked", 0, 10))));
            }
            Wait.until("both are appended", () -> slow.broker().replicas().partition("unacked", 0).log().logEndOffset() == 2);
            assertThat(slow.broker().operations().quotas().throttled(QuotaFixture.APPLICATION).toCompletableFuture().join()).singleElement()
                    .satisfies(client -> assertThat(client.user()).isEqualTo("ANONYMOUS"));

            QuotaFixture.set(slow, entity("user", null), REQUEST_PERCENTAGE, 1e-9);
            try (WireClient client = new WireClient(slow.port())) {
                client.call(API_VERSIONS, 2, new ApiVersionsRequestData());
                assertThat(((ApiVersionsResponseData) client.call(API_VERSIONS, 2, new ApiVersionsRequestData())).throttleTimeMs())
                        .as("the first was free").isZero();
                DescribeClientQuotasRequestData invalid = new DescribeClientQuotasRequestData()
                        .setComponents(List.of(new DescribeClientQuotasRequestData.ComponentData()));
                var failed = (DescribeClientQuotasResponseData) client.call(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 1, invalid);
                assertThat(failed.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
                assertThat(failed.throttleTimeMs()).isEqualTo(1_000);
                assertThat(((ApiVersionsResponseData) client.call(API_VERSIONS, 0, new ApiVersionsRequestData())).errorCode()).isEqualTo(NONE);
            }
        }
    }

    @Test
    @Proves("max.connections.per.ip.overrides")
    void listenersAndAddressesHaveTheirOwnConnectionLimits(@TempDir Path dir) throws IOException {
        try (EmbeddedBroker limited = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("max.connections.per.ip", "0",
                "max.connections.per.ip.overrides", "127.0.0.1:2", "listeners", "PLAINTEXT://127.0.0.1:0,SMALL://127.0.0.1:0",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SMALL:PLAINTEXT", "listener.name.small.max.connections", "1"))) {
            int small = limited.broker().server().addresses().get(1).getPort();
            try (WireClient first = served(small); WireClient beyondListener = new WireClient(small)) {
                assertThat(beyondListener.closedByServer()).isTrue();
                try (WireClient second = served(limited.port()); WireClient beyondAddress = new WireClient(limited.port())) {
                    assertThat(beyondAddress.closedByServer()).isTrue();
                }
            }
        }
    }

    private static WireClient served(int port) throws IOException {
        WireClient client = new WireClient(port);
        client.call(API_VERSIONS, 2, new ApiVersionsRequestData());
        return client;
    }
}
