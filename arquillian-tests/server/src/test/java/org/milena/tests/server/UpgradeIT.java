package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;
import org.milena.testing.oidc.MockOidcProvider;
import org.milena.testing.release.FrozenList;
import org.milena.testing.server.AppServer;

/**
 * Deploys the EAR and both services on the data of a release, with SASL and enforced ACLs.
 *
 * <p>The release has processed three orders with olga's connectors {@code copy} and {@code print}, her query {@code shop_paused}, and the query
 * {@code shop_running} of sam, who uses single sign-on. A fourth order arrives during the upgrade. The tests that change the jobs run last.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SecondTier
@Order(Servers.REPLACES_EAR)
@ParameterizedClass
@MethodSource("releases")
class UpgradeIT {

    /** The provider's port when the fixtures were written. An account is bound to its issuer. */
    private static final int OIDC_PORT = 20991;
    private static final String CONSOLE = "/milena/api/v1";
    private static final String REGISTRY = "/milena/registry";
    private static final String CONNECT = "/milena-connect";
    private static final String SQL = "/milena-sql/api/v1";
    private static final List<String> ORDERS = List.of(order("Ada", 10), order("Bo", 5), order("Ada", 20), order("Ada", 3));
    private static final List<String> UNKNOWN_KEYS = List.of("milena.connect.misspelled", "milena.sql.misspelled");
    private static final String FIXED_SQL_MEMBERS = ".*\\.(kind|op|author|found|done|corrected|values\\[]|row\\.\\w+|columns\\[]\\.type)"
            + "|body\\.(stateTtlMs|correction\\.(valueFormat|csv\\.delimiter|timePath|timeUnit))";
    private static final Pattern SERVICE_SAMPLE = Pattern.compile("(?m)^(milena_(?:connect|sql)_\\w+)(\\{.*})? ");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    private static AppServer server;
    private static UpgradedServer upgraded;
    private static int logStart;

    private final Release release;

    /** @param jobLoginStatus the registry's response to a login that the release issued to a connector */
    record Release(String version, int format, int jobLoginStatus) {
    }

    UpgradeIT(Release release) {
        this.release = release;
    }

    /** CI upgrades only from the latest release, whose lists include those of the earlier ones. */
    static List<Release> releases() {
        Release latest = new Release("0.5", 6, 200);
        return Seeds.isLongRun() ? List.of(latest, new Release("0.4", 5, 200), new Release("0.3", 4, 401)) : List.of(latest);
    }

    @BeforeParameterizedClassInvocation
    static void deploy(Release release) throws Exception {
        server = Servers.emptyWithoutTieredStorage();
        logStart = server.log().size();
        upgraded = new UpgradedServer(server, "format-" + release.format() + "-services.zip");
        server.config().put("milena.login.oidc.issuer", MockOidcProvider.issuer(OIDC_PORT));
        new SqlOnServer(server).configure();
        server.config().put("milena.sql.checkpoint.interval.ms", "1500");
        server.config().put("log.roll.ms", String.valueOf(Long.MAX_VALUE)); // results are counted, so they must not be compacted as the fixture ages
        // An empty value has no effect, but a service reports its key unless it knows it.
        Files.readAllLines(UpgradedServer.RESOURCES.resolve("service-keys-" + release.version() + ".txt"))
                .forEach(key -> server.config().putIfAbsent(key, ""));
        UNKNOWN_KEYS.forEach(key -> server.config().put(key, ""));
        server.deploy(AppServer.ear());
        produce("admin", ORDERS.get(3));
        server.deploy(SqlOnServer.war());
        server.deploy(Path.of(System.getProperty("milena.test.connect")));
    }

    @AfterAll
    static void undeploy() throws Exception {
        if (server != null) {
            Servers.SHARED.empty();
        }
    }

    private static String order(String customer, int amount) {
        return "{\"customer\": \"" + customer + "\", \"amount\": " + amount + "}";
    }

    private static void produce(String user, String order) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(upgraded.client(user), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("shop_orders", order)).get();
        }
    }

    private static List<String> logged(String text) throws Exception {
        return server.log().stream().skip(logStart).filter(line -> line.contains(text)).toList();
    }

    @Test
    @Order(1)
    void aclsAreStillEnforced() {
        assertThatThrownBy(() -> produce("olga", order("Olga", 1))).hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    @Order(1)
    void aSingleSignOnAccountKeepsItsTokenAndLimitsThroughItsNextLogin() throws Exception {
        String records = CONSOLE + "/topics/shop_orders/records?last=1";
        upgraded.expect(200, "sam", "GET", records, "");
        try (MockOidcProvider provider = MockOidcProvider.start(OIDC_PORT)) {
            assertThat(upgraded.getAfterSingleSignOn("""
                    {"iss": "%s", "sub": "subject-of-sam", "preferred_username": "sam", "realm_access": {"roles": ["kafka-operators"]}}"""
                    .formatted(provider.issuer()), records)).isEqualTo(200);
        }
        upgraded.expect(201, "sam", "POST", CONSOLE + "/topics", "{\"name\": \"shop_returns\"}");
        upgraded.expect(403, "sam", "POST", CONSOLE + "/topics", "{\"name\": \"payroll\"}");
    }

    /** The replay compares values, so it also covers the stored schemas, their ids, deletions, configs and modes. */
    @Test
    @Order(1)
    void theRegistryHasItsSchemasAndItsRestApi() throws Exception {
        new ReleasedExchanges(upgraded, REGISTRY, "(?!body\\.(message|.*[bB]ytes)).*").replay("registry-api", release.version());

        assertThat(upgraded.expect(200, "admin", "GET", REGISTRY + "/subjects", "").getAsJsonArray()).extracting(JsonElement::getAsString)
                .contains("address").doesNotContain("retired", "purged");
    }

    @Test
    @Order(2)
    void theSourceResumesFromItsOffsets() {
        assertThat(upgraded.read("shop.shop_orders", ORDERS.size(), CONNECT + "/connectors/copy/status")).isEqualTo(ORDERS);
    }

    /** A sink delivers at least once, so a restart of its task may repeat the new order. */
    @Test
    @Order(2)
    void theSinkResumesFromItsOffsets() throws Exception {
        server.await("the sink's output", () -> !logged(ORDERS.get(3)).isEmpty());

        assertThat(logged("{\"customer\": ")).allMatch(line -> line.contains(ORDERS.get(3)));
    }

    @Test
    @Order(3)
    void theServicesKnowTheirReleasedKeys() {
        for (String key : UNKNOWN_KEYS) {
            Wait.untilAsserted("a warning about only " + key,
                    () -> assertThat(logged(key)).anyMatch(line -> line.contains("Ignoring " + key + ": ")));
        }
    }

    @Test
    @Order(3)
    void aRunningQueryResumesFromItsCheckpoint() {
        assertTotals("shop_running", 10, 5, 30, 33);
    }

    @Test
    @Order(4)
    void aPausedQueryStaysPausedAndResumesFromItsSavepoint() throws Exception {
        Wait.untilAsserted("the paused query", () -> assertThat(upgraded.expect(200, "olga", "GET", SQL + "/queries/shop_paused", "")
                .getAsJsonObject().get("state").getAsString()).isEqualTo("paused"));

        upgraded.expect(200, "olga", "POST", SQL + "/queries/shop_paused/resume", "");

        assertTotals("shop_paused", 10, 5, 30, 33);
    }

    /** The fourth total would be 3 without the state, and 10 or 40 without the offsets. Avro writes such a number, doubled, as the last byte. */
    private static void assertTotals(String query, Integer... totals) {
        assertThat(upgraded.read(query, totals.length, SQL + "/queries/" + query)).extracting(value -> value.charAt(value.length() - 1) / 2)
                .containsExactly(totals);
    }

    /** Release 0.3 stored such a login in the task configs, so it must be replaced. A later one remains valid. */
    @Test
    @Order(5)
    void theLoginOfAConnectorIsRefusedOnlyIfTheReleaseStoredIt() {
        Wait.untilAsserted("the login's status", () -> upgraded.expect(release.jobLoginStatus(), "copy", "GET", REGISTRY + "/subjects", ""));
    }

    @Test
    @Order(6)
    void theJobsContinueWithTheirCurrentLogins() throws Exception {
        String order = order("Bo", 2);
        produce("admin", order);

        assertThat(upgraded.read("shop.shop_orders", 5, CONNECT + "/connectors/copy/status")).hasSize(5).endsWith(order);
        server.await("the sink's output", () -> !logged(order).isEmpty());
        assertTotals("shop_running", 10, 5, 30, 33, 7);
    }

    @Test
    @Order(5)
    void theMetricsOfTheServicesKeepTheirNamesAndLabels() {
        Wait.untilAsserted("all metrics of the release", () -> {
            FrozenList today = new FrozenList();
            SERVICE_SAMPLE.matcher(server.get("/milena/metrics").body()).results().forEach(sample -> {
                today.offer(sample.group(1));
                LABEL.matcher(sample.group()).results().forEach(label -> today.offer(sample.group(1) + " has the label " + label.group(1)));
            });
            today.assertCompatibleWith("service-metrics", release.version());
        });
    }

    /** Each of these requests starts a Flink job. */
    @Test
    @Order(6)
    @LongRun
    void theOtherKindsOfSqlStatementAreCompatible() throws Exception {
        new ReleasedExchanges(upgraded, SQL, FIXED_SQL_MEMBERS).replay("sql-statements", release.version());
    }

    @Test
    @Order(7)
    void theRestApiOfSqlIsCompatible() throws Exception {
        new ReleasedExchanges(upgraded, SQL, FIXED_SQL_MEMBERS).replay("sql-api", release.version());
    }

    @Test
    @Order(8)
    void theRestApiOfConnectIsCompatible() throws Exception {
        new ReleasedExchanges(upgraded, CONNECT, ".*\\.(error_code|creator|connector\\.state)").replay("connect-api", release.version());
    }
}
