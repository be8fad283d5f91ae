package org.milena.broker.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Access;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.Membership;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.network.Authentication;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.TokenIssuer;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Kdc;
import org.milena.testing.process.Slapd;

/**
 * ACLs for groups on three brokers, with real clients, OpenLDAP and a KDC. The group payments may do everything with the topics {@code pay*}.
 * Everybody may describe the topic {@code public}, except for the group contractors.
 */
@SecondTier
class GroupAclsTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.REST, "127.0.0.1");
    private static final CertificateAuthority AUTHORITY = new CertificateAuthority();
    private static final TokenIssuer ISSUER = new TokenIssuer("key");
    private static final int PATIENCE_MS = 120_000;
    private static final List<String> JAAS_USERS = List.of("ada", "carl", "leaver", "early", "late");

    @TempDir
    static Path dir;
    private static Slapd slapd;
    private static Kdc kdc;
    private static Brokers brokers;
    private static String leaver;

    @BeforeAll
    static void start() throws Exception {
        slapd = new Slapd(dir.resolve("slapd"));
        kdc = new Kdc(dir.resolve("kdc"));
        String ada = slapd.addUser("ada");
        leaver = slapd.addUser("leaver");
        slapd.setGroup("payments", ada, slapd.setGroup("team", leaver, slapd.addUser("early"), slapd.addUser("late"), slapd.addUser("certified")));
        slapd.setGroup("contractors", slapd.addUser("carl"));
        Map<String, String> config = sharedConfig();
        brokers = Brokers.withSharedUsers(dir, id -> withListeners(config));
        List<Acl> acls = List.of(Acl.allow("Group:payments", Acl.Operation.ALL, Acl.ResourceType.TOPIC, Acl.PatternType.PREFIXED, "pay"),
                Acl.allow("User:ANONYMOUS", Acl.Operation.ALL, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "*"),
                Acl.allow("User:*", Acl.Operation.DESCRIBE, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "public"),
                Acl.allow("Group:payments", Acl.Operation.ALTER, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "service:connect"),
                new Acl("Group:contractors", "*", Acl.Permission.DENY, Acl.Operation.ALL, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "public"));
        acls(1).create(ADMIN, acls).toCompletableFuture().join();
        Wait.until("all brokers have the ACLs", () -> IntStream.rangeClosed(1, 3)
                .allMatch(id -> broker(id).access().authorizer().policy().acls().size() == acls.size()));
        brokers.createTopic("payroll");
        brokers.createTopic("public");
        Wait.until("all brokers know the topics", () -> IntStream.rangeClosed(1, 3)
                .allMatch(id -> broker(id).metadata().image().topic("public") != null));
    }

    private static Map<String, String> sharedConfig() throws IOException {
        Map<String, String> config = slapd.brokerConfig();
        config.putAll(ISSUER.brokerConfig(dir.resolve("jwks.json")));
        config.putAll(Map.of("milena.ldap.refresh.ms", "1000", "milena.acl.mode", "enforce", "milena.segment.cache.bytes", "0",
                "milena.login.roles", "*:viewer",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SASL:SASL_PLAINTEXT,SSL:SSL",
                "sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER,GSSAPI",
                "milena.kerberos.keytab", kdc.addPrincipal("kafka/localhost").toString(), "milena.kerberos.principal", "kafka/localhost@" + Kdc.REALM,
                "listener.name.sasl.plain.sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required "
                        + String.join(" ", JAAS_USERS.stream().map(name -> "user_" + name + "=\"secret\"").toList()) + ";"));
        config.putAll(tls("CN=broker"));
        config.putAll(Map.of("ssl.client.auth", "required", "ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/"));
        return config;
    }

    private static Map<String, String> withListeners(Map<String, String> shared) {
        Map<String, String> config = new HashMap<>(shared);
        String listeners = "PLAINTEXT://127.0.0.1:" + Ports.reserve() + ",SASL://%1$s:" + Ports.reserve() + ",SSL://%1$s:" + Ports.reserve();
        config.put("listeners", listeners.formatted("127.0.0.1"));
        config.put("advertised.listeners", listeners.formatted("localhost"));
        return config;
    }

    private static Map<String, String> tls(String subject) {
        Path key = CertificateAuthority.writePemKeystore(AUTHORITY.issue(subject), dir.resolve(subject + ".pem"));
        return Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString(), "ssl.truststore.type", "PEM",
                "ssl.truststore.location", AUTHORITY.writePemTruststore(dir.resolve(subject + "-authority.pem")).toString());
    }

    /** After an outage, a broker lets no login wait until it has tried the directory again. */
    @AfterEach
    void awaitDirectory() {
        String name = "User:" + UUID.randomUUID();
        Wait.until("all brokers read the directory", () -> IntStream.rangeClosed(1, 3)
                .allMatch(id -> acls(id).membership(ADMIN, name).toCompletableFuture().join().equals(Membership.NONE)));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable server : new AutoCloseable[] {brokers, kdc, slapd}) {
            if (server != null) {
                server.close();
            }
        }
    }

    private static Broker broker(int id) {
        return brokers.broker(id).broker();
    }

    private static AclOperations acls(int id) {
        return broker(id).operations().acls();
    }

    private static Admin plain(String name) {
        return Admin.create(Map.of("bootstrap.servers", brokers.broker(1).bootstrap("SASL"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + name + "\" password=\"secret\";"));
    }

    /** Without the topics that a test creates. */
    private static Set<String> visible(Admin client) throws InterruptedException, ExecutionException {
        return client.listTopics().names().get().stream().filter(topic -> !topic.startsWith("pay-")).collect(Collectors.toSet());
    }

    @Test
    void theFirstRequestOfAPlainLoginHasTheGroups() throws Exception {
        try (Admin member = plain("ada"); Admin contractor = plain("carl")) {
            assertThat(visible(member)).containsOnly("payroll", "public");
            assertThat(visible(contractor)).isEmpty();
        }
    }

    @Test
    void theFirstRequestOfACertificateHasTheGroups() throws Exception {
        Map<String, Object> config = new HashMap<>(tls("CN=certified"));
        config.putAll(Map.of("bootstrap.servers", brokers.broker(1).bootstrap("SSL"), "security.protocol", "SSL"));
        try (Admin member = Admin.create(config)) {
            assertThat(visible(member)).containsOnly("payroll", "public");
        }
    }

    @Test
    void aKerberosPrincipalHasTheGroupsOfItsShortName() {
        kdc.kinit("ada", kdc.addPrincipal("ada"));
        String address = brokers.broker(2).bootstrap("SASL").replace("127.0.0.1", "localhost");
        List<String> command = List.of(Kdc.require("kcat"), "-L", "-m", "120", "-b", address, "-X", "security.protocol=SASL_PLAINTEXT",
                "-X", "broker.address.family=v4", "-X", "sasl.kerberos.min.time.before.relogin=0");
        try (ExternalProcess kcat = ExternalProcess.start(command, kdc.environment())) {
            assertThat(kcat.awaitSuccess(ExternalProcess.PATIENCE)).anyMatch(line -> line.contains("topic \"payroll\""));
        }
    }

    @Test
    void theGroupsOfATokenGoWithAForwardedRequest() throws Exception {
        for (int id = 1; id <= 3; id++) {
            try (WireClient client = new WireClient(Integer.parseInt(brokers.broker(id).bootstrap("SASL").split(":")[1])).patience(PATIENCE_MS)) {
                logIn(client, "payments");
                assertThat(create(client, "pay-" + id)).isEqualTo(Errors.NONE);
                assertThat(create(client, "other")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);

                logIn(client, "contractors");
                assertThat(create(client, "pay-again")).as("after the re-authentication").isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        assertThat(acls(1).membership(ADMIN, "User:robot").toCompletableFuture().join().source()).isEqualTo(Membership.Source.TOKEN);
        assertThat(decidingAcl("User:robot", "public").principal()).isEqualTo("Group:contractors");
    }

    private static void logIn(WireClient client, String group) throws IOException {
        client.call(ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"));
        byte[] token = TokenIssuer.initialResponse(ISSUER.token("robot", claims -> claims.setClaim("groups", List.of(group))));
        ApiMessage response = client.call(ApiKeys.SASL_AUTHENTICATE, 1, new SaslAuthenticateRequestData().setAuthBytes(token));
        assertThat(((SaslAuthenticateResponseData) response).errorCode()).isZero();
    }

    private static Errors create(WireClient client, String topic) throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(PATIENCE_MS);
        request.topics().add(new CreateTopicsRequestData.CreatableTopic().setName(topic).setNumPartitions(1).setReplicationFactor((short) 1));
        return Errors.forCode(((CreateTopicsResponseData) client.call(ApiKeys.CREATE_TOPICS, 5, request)).topics().find(topic).errorCode());
    }

    private static Acl decidingAcl(String principal, String topic) {
        Access access = new Access(principal, "127.0.0.1", Acl.Operation.DESCRIBE, Acl.ResourceType.TOPIC, topic);
        return acls(1).check(ADMIN, access).toCompletableFuture().join().acl();
    }

    @Test
    void theAccessCheckNamesTheGroup() {
        assertThat(decidingAcl("User:ada", "payroll").principal()).isEqualTo("Group:payments");
        assertThat(decidingAcl("Group:payments", "payroll").principal()).isEqualTo("Group:payments");
        assertThat(decidingAcl("Group:contractors", "payroll")).isNull();
    }

    @Test
    void theConsoleAndTheServicesApplyTheSameGroups() {
        for (String name : List.of("ada", "carl")) {
            broker(3).access().users().save(ADMIN, new User(name, Role.VIEWER, List.of(), List.of(), false));
            broker(3).access().users().awaitGroups(name);
            Caller caller = new Caller(name, Caller.Origin.CONSOLE, "127.0.0.1");

            assertThat(acls(3).visibleNames(caller).topics().test("public")).isEqualTo(name.equals("ada"));
            assertThat(broker(3).services().rights(caller, "connect").contains("manage")).isEqualTo(name.equals("ada"));
        }
    }

    @Test
    void aRemovalReachesAnOpenConnection() throws Exception {
        try (Admin client = plain("leaver")) {
            client.describeTopics(List.of("payroll")).allTopicNames().get();
            slapd.modify(List.of("dn: cn=team," + Slapd.GROUPS, "changetype: modify", "delete: member", "member: " + leaver));

            Wait.untilAsserted("the denial", () -> assertThatThrownBy(client.describeTopics(List.of("payroll")).allTopicNames()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class));
        }
    }

    @Test
    void anEarlierSingleSignOnDoesNotReplaceADeletedEntry() throws Exception {
        broker(1).access().users().loginByProxy("gone", Set.of("payments"), "127.0.0.1");

        assertThat(acls(1).membership(ADMIN, "User:gone").toCompletableFuture().join()).isEqualTo(Membership.NONE);
    }

    @Test
    void aJobWaitsForTheDirectoryInsteadOfBeingDenied() throws Exception {
        slapd.modify(List.of("dn: cn=team," + Slapd.GROUPS, "changetype: modify", "add: member", "member: " + slapd.addUser("author")));
        EmbeddedBroker server = brokers.broker(2);
        server.broker().access().users().createApplicationUser(ADMIN, "author", null);
        String grant = server.broker().access().serviceLogins().grantOf("author").orElseThrow().toString();
        Map<String, Object> job = Map.of("grant", grant, "job", "q", "listener", "SASL");
        Map<String, Object> config = new HashMap<>(Map.of("default.api.timeout.ms", PATIENCE_MS));
        ((Map<?, ?>) server.services().apply("sql/client", job).get("properties")).forEach((key, value) -> config.put((String) key, value));
        config.put("bootstrap.servers", server.bootstrap("SASL"));
        slapd.close();
        try (Logged log = new Logged(Authentication.class.getName()); Admin query = Admin.create(config)) {
            KafkaFuture<?> described = query.describeTopics(List.of("payroll")).allTopicNames();
            try {
                Wait.until("the login is postponed", () -> log.messages().stream().anyMatch(line -> line.startsWith("Login postponed")));
                assertThat(server.services().apply("sql/authorize", job)).containsEntry("error", "unavailable");
                assertThat(described.isDone()).isFalse();
            } finally {
                slapd.start();
            }
            described.get();
        }
    }

    @Test
    void withoutTheDirectoryNoRightIsGainedAndNoDenyIsLost() throws Exception {
        for (int id = 1; id <= 3; id++) {
            acls(id).membership(ADMIN, "User:early").toCompletableFuture().join();
        }
        slapd.close();
        try (Admin known = plain("early"); Admin unknown = plain("late")) {
            try {
                assertThat(visible(unknown)).isEmpty();
                assertThat(visible(known)).containsOnly("payroll", "public");
                assertThat(IntStream.rangeClosed(1, 3).mapToLong(id -> broker(id).access().directoryFailures()).sum()).isPositive();
            } finally {
                slapd.start();
            }
            Wait.until("all brokers read the directory again", () -> IntStream.rangeClosed(1, 3)
                    .allMatch(id -> acls(id).membership(ADMIN, "User:late").toCompletableFuture().join().groups().contains("payments")));
            assertThat(visible(unknown)).containsOnly("payroll", "public");
        }
    }
}
