package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The configs that all brokers of a cluster get: the operator's own, the database and the replication defaults. */
final class SharedConfigs {

    static final String URL = "milena.datasource.url";
    private static final String USER = "milena.datasource.user";
    private static final String PASSWORD = "milena.datasource.password";
    private static final String SET_BY_BUNDLE = "node\\.id|broker\\.(id|rack)|(advertised\\.)?listeners|(connect|sql)\\.advertised\\.url"
            + "|(listener\\.name\\..*\\.)?ssl\\.key(store)?\\..*|acl\\.mode|admin\\.password|datasource\\.jndi|data\\.dir";
    /** With these, a broker that starts before the others creates no topic with too few replicas. */
    private static final List<String> REPLICATION_FACTORS = List.of("default.replication.factor", "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor");

    private final String source;
    private final byte[] content;

    private SharedConfigs(String source, byte[] content) {
        this.source = source;
        this.content = content;
        List<String> reserved = properties().keys(SET_BY_BUNDLE);
        if (!reserved.isEmpty()) {
            throw new SetupException(source + " has " + reserved + ", which each bundle sets for its broker. Remove that. To change it on one "
                    + "broker, edit its milena.properties after bin/milena init --bundle.");
        }
    }

    static SharedConfigs none() {
        return new SharedConfigs("milena.properties", "# The configs of every bundle that is written from now on.\n".getBytes(UTF_8));
    }

    static SharedConfigs read(Path file) {
        return new SharedConfigs(file.toString(), InputFiles.bytes(file));
    }

    /** Whether these configs have the login of a database role. */
    boolean hasLogin() {
        BrokerProperties properties = properties();
        if (properties.get(USER).isPresent() != properties.get(PASSWORD).isPresent()) {
            throw new SetupException(source + " must have both " + USER + " and " + PASSWORD + ", or neither.");
        }
        return properties.get(USER).isPresent();
    }

    /** Adds what the operator has not set. A cluster of fewer than three brokers keeps the broker's defaults, which follow its size. */
    SharedConfigs completed(MetadataDatabase database, String generatedPassword, int brokers) throws IOException {
        BrokerProperties properties = properties();
        if (properties.get(URL).isPresent()) {
            throw new SetupException(source + " has " + URL + ". Remove it, and give the URL with --database.");
        }
        properties.set(URL, database.url());
        properties.setIfAbsent(USER, database.name());
        properties.setIfAbsent(PASSWORD, generatedPassword);
        if (brokers >= ClusterMembers.REPLICAS) {
            REPLICATION_FACTORS.forEach(key -> properties.setIfAbsent(key, String.valueOf(ClusterMembers.REPLICAS)));
            properties.setIfAbsent("min.insync.replicas", "2");
        }
        return new SharedConfigs(source, properties.content("cluster"));
    }

    BrokerProperties forBroker(ClusterBroker broker, String adminPassword) {
        BrokerProperties properties = properties();
        properties.set("node.id", String.valueOf(broker.id()));
        properties.set("broker.rack", broker.zone());
        properties.set(SecureSetup.ADMIN_PASSWORD, adminPassword);
        return properties;
    }

    /** Only an IPv6 address puts a bracket before the URL's parameters. */
    boolean hasIpv6Database() {
        return properties().require(URL).matches("[^?]*\\[.*");
    }

    boolean needsDatabaseCa() {
        return properties().require(URL).contains("sslrootcert=" + MetadataDatabase.CA_IN_BASE);
    }

    boolean setsMinInSyncReplicas() {
        return properties().get("min.insync.replicas").isPresent();
    }

    String passwordMechanism() {
        return new Listeners(properties(), false).passwordMechanism();
    }

    byte[] content() {
        return content.clone();
    }

    private BrokerProperties properties() {
        return new BrokerProperties(source, content);
    }
}
