package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.server.AppServer;
import org.milena.tests.jms.ProviderSetup;
import org.milena.tests.matrix.app.Journal;
import org.milena.tests.matrix.app.JournalBean;
import org.milena.tests.matrix.app.JournalServlet;
import org.milena.tests.server.Recovery;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreArchive;

/** A server with default recovery intervals, Milena's archives and the journal, whose data sources a script has defined. */
final class JournalDeployment implements AutoCloseable {

    /** The topics of the three receivers. */
    static final List<String> RECEIVERS = List.of("listener", "queue", "jms");
    static final String SENDER = "sender";

    private static final Path JMS_RAR = Path.of(System.getProperty("milena.test.jms.rar")).normalize();
    /** Activates the adapter without making it the default provider. */
    private static final String JMS_ADAPTER = """
            <subsystem xmlns="urn:jboss:domain:resource-adapters:7.1"><resource-adapters><resource-adapter id="milena-jms.rar">
                <archive>milena-jms.rar</archive>
                <transaction-support>XATransaction</transaction-support>
                <connection-definitions>
                    <connection-definition class-name="org.milena.jms.ra.JmsManagedConnectionFactory" jndi-name="java:/JmsXA" pool-name="JmsXA">
                        <recovery no-recovery="true"/>
                    </connection-definition>
                </connection-definitions>
            </resource-adapter></resource-adapters></subsystem>
            """;

    private final AppServer server;
    private final Properties client = new Properties();
    private KafkaProducer<String, String> producer;

    JournalDeployment(String label) throws IOException {
        server = ProviderSetup.newServer(label);
        Recovery.useStockIntervals(server);
        Recovery.enableAtFirstStart(server);
        server.jvmOptions().add("-Djboss.tx.node.id=matrix");
        client.putAll(Map.of("bootstrap.servers", server.bootstrap(), "isolation.level", "read_committed"));
    }

    void start(DatabaseServer database, int proxyPort) throws Exception {
        database.installDriver(server);
        start(script(database, proxyPort));
    }

    /** @param dataSources a script that defines {@code jdbc/orders} */
    void start(Path dataSources) throws Exception {
        if (AppServer.isWildFly()) {
            server.editConfiguration("<subsystem xmlns=\"urn:jboss:domain:resource-adapters:[^>]*/>", JMS_ADAPTER);
            server.deployAtBoot(JMS_RAR);
        }
        server.start();
        if (!AppServer.isWildFly()) {
            server.deploy(JMS_RAR);
        }
        server.administer(dataSources);
        server.deploy(Servers.RAR);
        server.deploy(AppServer.ear());
        Servers.deploy(server, StoreArchive.war("journal", Journal.class, JournalServlet.class, JournalBean.class)
                .setManifest(new StringAsset("Manifest-Version: 1.0\nDependencies: jakarta.jms.api\n"))
                .addAsWebInfResource(new StringAsset("""
                        <glassfish-ejb-jar><enterprise-beans><ejb>
                            <ejb-name>JournalBean</ejb-name>
                            <mdb-resource-adapter><resource-adapter-mid>milena-jms</resource-adapter-mid></mdb-resource-adapter>
                        </ejb></enterprise-beans></glassfish-ejb-jar>
                        """), "glassfish-ejb-jar.xml"));
        producer = new KafkaProducer<>(Map.of("bootstrap.servers", server.bootstrap()), new StringSerializer(), new StringSerializer());
        assertThat(send("first-").get()).isEqualTo(JournalServlet.COMMITTED);
    }

    /** The sample's script, followed by its data source again, with the driver's own class. */
    private Path script(DatabaseServer database, int proxyPort) throws IOException {
        String name = AppServer.isWildFly() ? "wildfly-" + database.name() + ".cli" : "payara-" + database.name() + ".asadmin";
        String suffix = AppServer.isWildFly() ? database.urlSuffix() : database.urlSuffix().replace("=", "\\=");
        String guarded = Files.readString(Path.of(System.getProperty("milena.test.sample"), "server", name))
                .replace(database.defaultPort() + "/orders", proxyPort + "/orders" + suffix).replaceAll("\\\\\n *", "")
                .replaceAll("(?<=--resources=|\\.jar:)(?=\\w)", server.directory() + "/");
        String unguarded = guarded.replaceAll("(?m)^module add.*$", "")
                .replaceAll("org\\.milena\\.jdbc\\.\\w+", database.unguardedClass())
                .replaceAll("(?m)(?<=source=|jdbc/|poolid |' )orders\\b", Journal.UNGUARDED)
                .replaceAll("(?<=jdbc-driver=|driver-name=\")(mariadb|mysql)", Journal.UNGUARDED);
        return Files.writeString(server.directory().resolve(name), withFreshModules(guarded) + unguarded);
    }

    /** WildFly's home keeps the modules of earlier runs. */
    static String withFreshModules(String script) {
        return script.replaceAll("(?m)^module add (--name=\\S+)", "try\nmodule remove $1\ncatch\nend-try\n$0");
    }

    AppServer server() {
        return server;
    }

    /** The ids of one transaction of each receiver. */
    static List<String> received(String prefix) {
        return RECEIVERS.stream().map(receiver -> prefix + receiver).toList();
    }

    /** The ids of all four transactions. */
    static List<String> all(String prefix) {
        return Stream.concat(received(prefix).stream(), Stream.of(prefix + SENDER)).toList();
    }

    /** Begins one transaction of each kind, and returns the sender's response. */
    Future<String> beginAll(String prefix) {
        RECEIVERS.forEach(receiver -> deliver(prefix, receiver));
        return send(prefix);
    }

    void deliver(String prefix, String receiver) {
        producer.send(new ProducerRecord<>(receiver, prefix + receiver));
    }

    Future<String> send(String prefix) {
        FutureTask<String> response = new FutureTask<>(() -> server.get("/journal/write?" + prefix + SENDER).body());
        new Thread(response, "sender").start();
        return response;
    }

    /** The committed values of a topic, once the broker has no open or prepared transaction. */
    List<String> records(String topic, String prefix) {
        try (Admin admin = Admin.create(client)) {
            server.await("the end of the broker's branches", () -> admin.listTransactions().all().get().stream()
                    .allMatch(each -> each.state().name().matches("EMPTY|COMPLETE_.*")));
        }
        return TopicContents.of(client, topic).values().stream().filter(value -> value.startsWith(prefix)).toList();
    }

    boolean hasTopic(String topic) throws Exception {
        try (Admin admin = Admin.create(client)) {
            return admin.listTopics().names().get().contains(topic);
        }
    }

    /** The log's lines with this text. */
    List<String> logged(String text) throws IOException {
        return server.log().stream().filter(line -> line.contains(text)).toList();
    }

    double metric(String name) throws Exception {
        return server.get("/milena/metrics").body().lines().filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    @Override
    public void close() throws IOException {
        if (producer != null) {
            producer.close();
        }
        server.kill();
    }
}
