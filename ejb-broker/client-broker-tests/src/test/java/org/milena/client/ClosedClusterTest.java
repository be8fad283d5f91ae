package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.log.NioDisk;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.Wiretap;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.SecondTier;

/** Beans in the server of broker 1, in a cluster whose listeners require a client certificate, and which enforces ACLs. */
@SecondTier
class ClosedClusterTest {

    private static final CertificateAuthority AUTHORITY = new CertificateAuthority();
    private static final List<Wiretap> TAPS = new ArrayList<>();

    @TempDir
    static Path dir;
    private static String truststore;
    private static Brokers brokers;

    @BeforeAll
    static void start() {
        Path keystore = CertificateAuthority.writePemKeystore(AUTHORITY.issue("CN=broker"), dir.resolve("keystore.pem"));
        truststore = AUTHORITY.writePemTruststore(dir.resolve("truststore.pem")).toString();
        brokers = new Brokers(dir, id -> {
            int port = Ports.reserve();
            Wiretap tap = new Wiretap(port);
            TAPS.add(tap);
            Map<String, String> configs = new HashMap<>(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", keystore.toString(),
                    "ssl.client.auth", "required", "ssl.truststore.type", "PEM", "ssl.truststore.location", truststore,
                    "ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/", "milena.acl.mode", "enforce"));
            configs.putAll(Map.of("listeners", "SSL://127.0.0.1:" + port, "advertised.listeners", "SSL://127.0.0.1:" + tap.port(),
                    "num.partitions", "3", "milena.segment.cache.bytes", "0"));
            return configs;
        }, new NioDisk());
    }

    @AfterAll
    static void stop() throws IOException {
        brokers.close();
        for (Wiretap tap : TAPS) {
            tap.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anApplicationSendsPreparesAndConsumesAtAllBrokers(AdapterRelease release) throws Exception {
        String topic = release.name().toLowerCase(Locale.ROOT);
        Callable<?> application = (Callable<?>) release.application(dir.resolve(topic)).getConstructor(BiFunction.class, String.class)
                .newInstance(brokers.broker(1).broker().inVmAccess(), topic);

        assertThat(application.call()).asInstanceOf(InstanceOfAssertFactories.LIST).containsExactlyInAnyOrder("confidential-plain-0",
                "confidential-plain-1", "confidential-plain-2", "confidential-xa-0", "confidential-xa-1", "confidential-xa-2");
        assertThat(List.of(0, 1, 2)).extracting(partition -> brokers.awaitLeader(topic, partition)).contains(2, 3);
        assertThat(TAPS).noneMatch(tap -> tap.hasSeen("confidential") || tap.hasSeen("milena-broker") || tap.hasSeen("milena-c"));
    }

    @Test
    void aRelayedApplicationMayCreateAclsAndIsAuditedOnce() throws Exception {
        CreateAclsRequestData request = new CreateAclsRequestData().setCreations(List.of(CreateAclsRequest.aclCreation(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "granted", PatternType.LITERAL),
                new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.ALLOW)))));
        Deadline deadline = Deadline.after(120_000);
        try (Logged audit = new Logged(AuditLog.CATEGORY);
             Cluster cluster = new Cluster(new InVm(brokers.broker(1).broker()::inVmAccess, Way.NO_SOCKETS), ClientConfig.DEFAULT)) {
            assertThat(cluster.nodeIds(deadline)).containsExactlyInAnyOrder(1, 2, 3);
            CreateAclsResponseData response = (CreateAclsResponseData) cluster.node(3, deadline).send(ApiKeys.CREATE_ACLS, (short) 3, request)
                    .await(deadline);
            assertThat(response.results()).extracting(result -> Errors.forCode(result.errorCode())).containsExactly(Errors.NONE);
            assertThat(audit.messages()).singleElement().asString().startsWith("CreateAcls by User:(application) from 127.0.0.1 through application");
        }
    }

    @Test
    void aClientWithTheNameOfApplicationsIsRefused() {
        Path keystore = CertificateAuthority.writePemKeystore(AUTHORITY.issue("CN=(application)"), dir.resolve("client.pem"));
        try (Admin admin = Admin.create(brokers.properties("security.protocol", "SSL", "ssl.keystore.type", "PEM",
                "ssl.keystore.location", keystore.toString(), "ssl.truststore.type", "PEM", "ssl.truststore.location", truststore))) {
            assertThatThrownBy(admin.createTopics(List.of(new NewTopic("denied", 1, (short) 1))).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }
}
