package org.milena.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.api.security.QuotaType.CONNECTION_CREATION_RATE;
import static org.milena.broker.api.security.QuotaType.CONSUMER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.CONTROLLER_MUTATION_RATE;
import static org.milena.broker.api.security.QuotaType.PRODUCER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.REQUEST_PERCENTAGE;
import static org.milena.broker.quota.QuotaFixture.entity;

import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaOperations.Quota;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.Proves;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.handler.Throttling;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.StoredQuotas;
import org.milena.broker.network.Throttler.Admission;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.broker.time.BrokerClock;

/** Precedence, sharing and arithmetic, by a manual clock. */
class QuotaManagerTest {

    private static final String USER = Entity.USER;
    private static final String CLIENT = Entity.CLIENT_ID;

    private long nowMs = -5_000;
    private final BrokerClock clock = new BrokerClock() {
        @Override
        public long millis() {
            return 0;
        }

        @Override
        public long nanoTime() {
            return nowMs * 1_000_000;
        }
    };
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final List<Integer> mutes = new ArrayList<>();
    private MetadataImage image = MetadataImages.empty("");
    private QuotaManager quotas = start(Map.of());

    private QuotaManager start(Map<String, String> config) {
        BrokerConfig parsed = BrokerConfig.of(config);
        quotas = new QuotaManager(() -> parsed, request -> Throttling.REQUEST, listener -> false, clock);
        quotas.changed(image, image);
        return quotas;
    }

    private void set(Entity entity, QuotaType type, double limit) {
        image = MetadataKinds.CLIENT_QUOTAS.write(store, image, StoredQuotas.key(entity), new Quota(entity, Map.of(type, limit)), List.of());
        quotas.changed(image, image);
    }

    private Budget produce(String user, String clientId) {
        return quotas.budget(PRODUCER_BYTE_RATE, user, clientId);
    }

    private MeteredRequest request() {
        return new MeteredRequest(new TestRequest(ApiSpec.of(ApiKeys.METADATA), 12,
                new Authorization(Authorizer.ALLOW_ALL, TestAuthorizers.client("anna")), -1), null, quotas, mutes::add);
    }

    private List<Admission> connect(String listener, String ip, int count) {
        return IntStream.range(0, count).mapToObj(i -> quotas.admit(listener, NetUtil.createInetAddressFromIpAddressString(ip))).toList();
    }

    @Test
    void eachLevelOverridesTheLessSpecificOnesForItsOwnKeys() {
        assertThat(quotas.hasRequestQuotas()).isFalse();
        int limit = 0;
        for (Entity entity : List.of(entity(CLIENT, null), entity(CLIENT, "app"), entity(USER, null), entity(USER, null, CLIENT, null),
                entity(USER, null, CLIENT, "app"), entity(USER, "anna"), entity(USER, "anna", CLIENT, null), entity(USER, "anna", CLIENT, "app"))) {
            set(entity, PRODUCER_BYTE_RATE, ++limit);
            assertThat(produce("anna", "app").limit()).as("%s", entity).isEqualTo(limit);
        }
        set(entity(USER, "anna", CLIENT, "app"), CONSUMER_BYTE_RATE, 99);
        assertThat(produce("anna", "app").limit()).isEqualTo(7);
        assertThat(quotas.budget(CONSUMER_BYTE_RATE, "anna", "other")).isNull();
    }

    @Test
    void connectionsShareABudgetByThePartsThatTheLevelNames() {
        set(entity(CLIENT, null), PRODUCER_BYTE_RATE, 1);
        assertThat(produce("anna", "a")).isSameAs(produce("ben", "a")).isNotSameAs(produce("anna", ""));
        set(entity(USER, null), PRODUCER_BYTE_RATE, 1);
        assertThat(produce("anna", "a")).isSameAs(produce("anna", "b")).isNotSameAs(produce("ben", "a"));
        set(entity(USER, "anna", CLIENT, null), PRODUCER_BYTE_RATE, 1);
        assertThat(produce("anna", "a")).isNotSameAs(produce("anna", "b"));
        assertThat(produce("anna", "x".repeat(30_000) + "a")).isNotSameAs(produce("anna", "x".repeat(30_000) + "b"));
    }

    @Test
    @Proves({"quota.window.num", "quota.window.size.seconds"})
    void theThrottleTimeIsTheExcessOverTheWindow() {
        set(entity(USER, "anna"), PRODUCER_BYTE_RATE, 1000);
        assertThat(produce("anna", "").charge(10_000)).isZero();
        assertThat(produce("anna", "").charge(2_500)).isEqualTo(2_500);
        set(entity(USER, "anna"), PRODUCER_BYTE_RATE, 500);
        assertThat(produce("anna", "").delayMs()).isEqualTo(15_000);
        nowMs += 12_000;
        assertThat(produce("anna", "").delayMs()).isZero();
        start(Map.of("quota.window.num", "3"));
        assertThat(produce("anna", "").charge(5_000)).isEqualTo(8_000);
        start(Map.of("quota.window.num", "3", "quota.window.size.seconds", "2"));
        assertThat(produce("anna", "").charge(5_000)).isEqualTo(6_000);
    }

    @Test
    @Proves({"controller.quota.window.num", "controller.quota.window.size.seconds"})
    void aDebtOfMutationsLastsUntilItIsPaid() {
        set(entity(USER, "anna"), CONTROLLER_MUTATION_RATE, 2);
        assertThat(quotas.budget(CONTROLLER_MUTATION_RATE, "anna", "").charge(222)).isEqualTo(100_000);
        nowMs += 60_000;
        quotas.removeExpired();
        assertThat(quotas.budget(CONTROLLER_MUTATION_RATE, "anna", "").delayMs()).isEqualTo(40_000);
        assertThat(request().admitAutoCreation()).isFalse();
        nowMs += 40_000;
        assertThat(request().admitAutoCreation()).isTrue();
        start(Map.of("controller.quota.window.num", "5", "controller.quota.window.size.seconds", "10"));
        assertThat(quotas.budget(CONTROLLER_MUTATION_RATE, "anna", "").charge(222)).isEqualTo(61_000);
    }

    @Test
    void requestTimeThrottlesForAtMostOneSampleAndTheLongerTimeCounts() {
        set(entity(USER, "anna"), REQUEST_PERCENTAGE, 1);
        request().timed(() -> nowMs += 105);
        MetadataResponseData response = new MetadataResponseData();
        request().reply(response);
        assertThat(response.throttleTimeMs()).isEqualTo(500);
        request().timed(() -> nowMs += 900);
        request().reply(response);
        assertThat(mutes).containsExactly(500, 1_000);
        assertThat(request().admitFetch(0)).isFalse();

        set(entity(USER, null), PRODUCER_BYTE_RATE, 100);
        MeteredRequest produce = request();
        produce.chargeProduce(1_300);
        produce.reply(response);
        assertThat(response.throttleTimeMs()).isEqualTo(3_000);
    }

    @Test
    void aThrottledFetchIsNotChargedAndAnOversizedBatchPassesOnce() {
        set(entity(USER, "anna"), CONSUMER_BYTE_RATE, 100);
        assertThat(request().maxFetchBytes()).isEqualTo(1_000);
        assertThat(request().admitFetch(600)).isTrue();
        assertThat(request().admitFetch(600)).isFalse();
        assertThat(request().admitFetch(400)).isTrue();
        nowMs += 12_000;
        MeteredRequest oversized = request();
        assertThat(oversized.admitFetch(5_000)).isTrue();
        oversized.reply(new MetadataResponseData());
        assertThat(mutes).singleElement().satisfies(millis -> assertThat(millis).isBetween(39_000, 40_000));
        assertThat(request().admitFetch(1)).isFalse();
    }

    @Test
    void inventedClientIdsShareOneBudgetBeyondTheLimitAndExpire() {
        set(entity(CLIENT, null), PRODUCER_BYTE_RATE, 1);
        set(entity(CLIENT, "known"), PRODUCER_BYTE_RATE, 1);
        for (int i = 0; i < Budgets.MAX_BUDGETS + 500; i++) {
            produce("eve", "id-" + i).charge(1);
        }
        assertThat(quotas.budgets().size()).isEqualTo(Budgets.MAX_BUDGETS + 1);
        assertThat(produce("eve", "another").delayMs()).isPositive();
        assertThat(produce("eve", "known").delayMs()).isZero();
        assertThat(produce("anna", "new").delayMs()).isZero();
        assertThat(quotas.busiest()).hasSize(100);
        nowMs += 13_000;
        quotas.removeExpired();
        assertThat(quotas.budgets().size()).isZero();
    }

    @Test
    void anAddressBeyondItsRateIsHeldAndClosed() {
        set(entity(Entity.IP, null), CONNECTION_CREATION_RATE, 2);
        set(entity(Entity.IP, "::1"), CONNECTION_CREATION_RATE, 100);
        assertThat(quotas.hasRequestQuotas()).isFalse();
        assertThat(connect("PLAINTEXT", "10.0.0.1", 20)).containsOnly(Admission.IMMEDIATE);
        assertThat(connect("PLAINTEXT", "10.0.0.1", 3)).containsOnly(new Admission(500, "connection_creation_rate"));
        assertThat(connect("PLAINTEXT", "10.0.0.2", 20)).containsOnly(Admission.IMMEDIATE);
        assertThat(connect("PLAINTEXT", "0:0:0:0:0:0:0:1", 30)).containsOnly(Admission.IMMEDIATE);
        assertThat(quotas.throttled()).containsExactly(new ThrottledClient(1, null, null, "10.0.0.1", CONNECTION_CREATION_RATE, 2, 2, 500));
        nowMs += 12_000;
        assertThat(quotas.throttled()).isEmpty();
    }

    @Test
    @Proves("max.connection.creation.rate")
    void connectionsBeyondTheRateOfTheBrokerOrListenerQueueUp() {
        assertThat(connect("PLAINTEXT", "10.0.0.1", 100)).containsOnly(Admission.IMMEDIATE);
        start(Map.of("listeners", "PLAINTEXT://:1,SLOW://:2", "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SLOW:PLAINTEXT",
                "max.connection.creation.rate", "2", "listener.name.slow.max.connection.creation.rate", "1"));
        assertThat(connect("SLOW", "10.0.0.1", 11)).containsOnly(Admission.IMMEDIATE);
        assertThat(connect("SLOW", "10.0.0.1", 5)).extracting(Admission::delayMs).containsExactly(1_000, 2_000, 3_000, 4_000, 5_000);
        assertThat(connect("SLOW", "10.0.0.1", 9)).containsOnly(new Admission(0, "max.connection.creation.rate"));
        assertThat(connect("PLAINTEXT", "10.0.0.1", 8)).extracting(Admission::delayMs).containsExactly(0, 0, 0, 0, 0, 0, 500, 1_000);
    }

    @Test
    void overridesTakeOnlyAddressesWithCounts() {
        for (String wrong : List.of("kafka.example:5", "10.0.0.1", "10.0.0.1:-1", "10.0.0.1:9999999999", ":5")) {
            assertThatThrownBy(() -> start(Map.of("max.connections.per.ip.overrides", wrong))).hasMessageContaining("an IP address and a count");
        }
        start(Map.of("max.connections.per.ip.overrides", "10.0.0.1:5, [::1]:7,"));
        assertThat(quotas.maxConnections(NetUtil.LOCALHOST6, 3)).isEqualTo(7);
        assertThat(quotas.maxConnections(NetUtil.LOCALHOST4, 3)).isEqualTo(3);
    }

    @Test
    void everyResponseWithAThrottleTimeTakesOne() {
        assertThat(MeteredRequest.hasThrottleTime(ApiKeys.API_VERSIONS, (short) 0)).isFalse();
        for (ApiKeys key : ApiKeys.clientApis()) {
            short version = key.latestVersion();
            if (key.hasValidVersion() && MeteredRequest.hasThrottleTime(key, version)) {
                ApiMessage response = key.messageType.newResponse();
                MeteredRequest.setThrottleTime(response, 1234);
                ApiMessage parsed = key.messageType.newResponse();
                parsed.read(MessageUtil.toByteBufferAccessor(response, version), version);
                assertThat(parsed.toString()).contains("throttleTimeMs=1234");
            }
        }
    }
}
