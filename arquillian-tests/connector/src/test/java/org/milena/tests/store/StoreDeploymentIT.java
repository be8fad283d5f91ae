package org.milena.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ClassAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.broker.testing.KafkaPeer;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.DeploymentException;
import org.milena.tests.server.Servers;
import org.milena.tests.shop.Receipt;
import org.milena.tests.shop.ShopLibraries;

/** Other ways to pack senders and listeners, and the mistakes that fail a deployment. */
@LongRun
class StoreDeploymentIT {

    private static AppServer server;
    private static StoreClient client;

    @BeforeAll
    static void deployAdapter() throws Exception {
        server = Servers.SHARED.withMilena();
        server.deploy(Servers.RAR);
        client = new StoreClient(server, server.bootstrap());
    }

    @AfterAll
    static void undeploy() throws Exception {
        client.close();
        Servers.SHARED.withMilena();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(Arguments.of(Mistakes.NoBean.class, List.of("NoBean.listen: Its class is not a CDI bean")),
                Arguments.of(Mistakes.Hidden.class, List.of("Hidden.listen: It must not be private", "Hidden.nowhere: It has no topic")),
                Arguments.of(Mistakes.Abstract.class, List.of("Abstract.listen: It is abstract")),
                Arguments.of(Mistakes.Nested.class, List.of("Nested.listen: Its @Transactional(REQUIRES_NEW) would separate")),
                Arguments.of(Mistakes.Opaque.class, List.of("Opaque.sender: JSON-B would ignore the field sender")));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeFailsTheDeploymentWithItsPlace(Class<?> bean, List<String> messages) {
        WebArchive war = StoreArchive.war(bean.getSimpleName());
        for (Class<?> type : List.of(Mistakes.class, bean)) { // addClass would add all nested classes
            war.addAsWebInfResource(new ClassAsset(type), "classes/" + type.getName().replace('.', '/') + ".class");
        }

        assertThatThrownBy(() -> Servers.deploy(server, war)).isInstanceOf(DeploymentException.class)
                .hasMessageContainingAll(messages.toArray(String[]::new));
    }

    private static WebArchive tally(String name, String... config) {
        return StoreArchive.war(name, Tally.class, Payment.class)
                .addAsResource(new StringAsset(String.join("\n", config)), "META-INF/microprofile-config.properties");
    }

    @Test
    void aConfigThatRefersToAMissingKeyFailsTheDeployment() {
        assertThatThrownBy(() -> Servers.deploy(server, tally("unresolved", "milena.connector.listener.Tally.add.group=${no.such.key}")))
                .isInstanceOf(DeploymentException.class).hasMessageContaining("Tally.add");
    }

    @Test
    void apacheKafkaServesOnlySendersAndListenersWithoutTransactions(@TempDir Path directory) throws Exception {
        try (KafkaPeer kafka = new KafkaPeer(directory); StoreClient remote = new StoreClient(server, kafka.bootstrap())) {
            kafka.start();
            String broker = "milena.connector.bootstrap.servers=" + kafka.bootstrap();
            assertThatThrownBy(() -> Servers.deploy(server, tally("xa", broker, "milena.connector.sender.store-tallied.resourceManager=xa")))
                    .hasMessageContainingAll("Tally.tallied", "transactional = false");

            Servers.deploy(server, tally("plain", broker, "milena.connector.listener.Tally.add.transactional=false",
                    "milena.connector.sender.store-tallied.transactional=false"));
            remote.send(new ProducerRecord<>("store-tally", "{\"purchaseId\":\"a\",\"cents\":1}"));
            remote.awaitValues("store-tallied", List.of("{\"cents\":2,\"purchaseId\":\"a\"}"));
            server.undeploy("plain.war");

            remote.awaitValues("store-tallied", List.of("{\"cents\":0,\"purchaseId\":\"farewell\"}"));
        }
    }

    @Test
    void anEnterpriseBeanInAnEarSendsAndReceivesAvro() throws Exception {
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class, "receipts.ear").addAsLibraries(ShopLibraries.avro())
                .addAsLibraries(StoreArchive.libraries().stream().map(jar -> jar.toFile()).toArray(File[]::new))
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "receipts-ejb.jar").addClasses(Receipts.class, Receipt.class))
                .addAsModule(ShrinkWrap.create(WebArchive.class, "receipts.war").addAsWebResource(new StringAsset("Receipts"), "index.html"));
        Servers.deploy(server, ear);
        client.send(new ProducerRecord<>("store-receipts-due", "Grüße"));

        assertThat(client.awaitValues("store-receipts-read", List.of("Grüße PAID"))).hasSize(1);
        assertThat(client.awaitValues("store-receipts", List.of())).singleElement().asString().as("Confluent's wire format").startsWith("\0\0\0\0");
        server.undeploy("receipts.ear");
    }

    @Test
    void aMessageDrivenBeanTakesItsTopicFromTheConfigAndSendsInItsTransaction() throws Exception {
        Servers.deploy(server, StoreArchive.war("relay", Relay.class).setManifest(new StringAsset("Dependencies: deployment.milena-connector.rar\n"))
                .addAsResource(new StringAsset("milena.connector.listener.Relay.topics=store-relay"), "META-INF/microprofile-config.properties")
                .addAsWebInfResource(new StringAsset("""
                        <glassfish-ejb-jar><enterprise-beans><ejb>
                            <ejb-name>Relay</ejb-name>
                            <mdb-resource-adapter><resource-adapter-mid>milena-connector</resource-adapter-mid></mdb-resource-adapter>
                        </ejb></enterprise-beans></glassfish-ejb-jar>
                        """), "glassfish-ejb-jar.xml"));
        client.send(new ProducerRecord<>("store-relay", "hello"));

        assertThat(client.awaitValues("store-relayed", List.of("hello 2"))).containsExactly("hello 2");
        server.undeploy("relay.war");
    }
}
