package org.milena.benchmarks.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.server.Cluster;
import org.milena.benchmarks.server.KafkaCluster;
import org.milena.benchmarks.server.MilenaCluster;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** One broker of each product with TLS, SCRAM-SHA-512 and 10,000 ACLs. The clients' user is no super user. */
public final class Secured extends TwoClusters {

    private static final int ACLS = 10_000;
    private static final int ACLS_PER_REQUEST = 1_000;
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String USER = "application";

    private final String password = Uuid.randomUuid().toString();

    public Secured() {
        super("security", new MilenaCluster(1), new KafkaCluster(1));
    }

    @Override
    public List<Workload> workloads() {
        return List.of(
                workload("tls-produce", "producing 1 KB records", THROUGHPUT, Producing.LARGE.saturating(1)),
                workload("tls-consume", "consuming 1 KB records", THROUGHPUT, Consuming::recent),
                workload("tls-latency", "from a producer to a consumer, at 1,000 records per second in 100 partitions",
                        List.of(Metric.P50, Metric.P99, Metric.CPU), EndToEnd::run));
    }

    @Override
    public String start(Path directory) throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        Path keys = CertificateAuthority.writePemKeystore(authority.issue("CN=localhost"), directory.resolve("broker.pem"));
        Map<String, String> trust = Map.of("ssl.truststore.type", "PEM",
                "ssl.truststore.location", authority.writePemTruststore(directory.resolve("authority.pem")).toString());
        for (Cluster cluster : List.of(ours, other)) {
            cluster.configure(trust);
            cluster.configure(brokerConfigs(keys));
            cluster.configureClients(Map.copyOf(trust));
            cluster.configureClients(login("PLAIN", "plain.PlainLoginModule", "operator"));
        }
        // Kafka's broker reaches the controller in its own process as ANONYMOUS. No client uses that listener.
        other.configure(Map.of("super.users", "User:operator;User:ANONYMOUS"));
        String peer = super.start(directory);
        for (Cluster cluster : List.of(ours, other)) {
            admit(cluster);
            cluster.configureClients(login("SCRAM-SHA-512", "scram.ScramLoginModule", USER));
        }
        return peer;
    }

    private Map<String, String> brokerConfigs(Path keys) {
        return Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", keys.toString(), "sasl.enabled.mechanisms", "SCRAM-SHA-512,PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config", MODULES + "scram.ScramLoginModule required;",
                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                jaas("plain.PlainLoginModule", "operator").replace(";", " user_operator=\"" + password + "\";"),
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "super.users", "User:operator");
    }

    private String jaas(String module, String user) {
        return MODULES + module + " required username=\"" + user + "\" password=\"" + password + "\";";
    }

    private Map<String, Object> login(String mechanism, String module, String user) {
        return Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas(module, user));
    }

    /** Creates the user and the ACLs. One is the user's, and the others belong to 1,000 applications, four for each topic. */
    private void admit(Cluster cluster) throws ExecutionException, InterruptedException {
        List<AclBinding> acls = new ArrayList<>(List.of(allow(USER, AclOperation.ALL, Topic.PREFIX, PatternType.PREFIXED)));
        for (int index = 1; index < ACLS; index++) {
            int topic = index / 4;
            acls.add(allow("service-" + index % 1_000, index % 4 == 0 ? AclOperation.WRITE : AclOperation.READ,
                    (char) ('a' + topic % 26) + "-topic-" + topic, topic % 5 == 0 ? PatternType.PREFIXED : PatternType.LITERAL));
        }
        try (Admin admin = cluster.admin()) {
            ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, scram, password))).all().get();
            for (int from = 0; from < ACLS; from += ACLS_PER_REQUEST) {
                admin.createAcls(acls.subList(from, from + ACLS_PER_REQUEST)).all().get();
            }
            Wait.until("the ACLs of " + cluster.name(), () -> admin.describeAcls(AclBindingFilter.ANY).values().get().size() >= ACLS);
        }
    }

    private static AclBinding allow(String user, AclOperation operation, String topic, PatternType pattern) {
        return new AclBinding(new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
