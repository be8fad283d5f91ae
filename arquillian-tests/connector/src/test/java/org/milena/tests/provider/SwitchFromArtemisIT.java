package org.milena.tests.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.milena.tests.provider.SwitchCommand.HOME;
import static org.milena.tests.provider.SwitchCommand.linkHome;
import static org.milena.tests.provider.SwitchCommand.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.WildFly;
import org.milena.tests.server.Servers;

/** Switches WildFly's full profile, with the broker in the server and with a remote one. */
@LongRun
class SwitchFromArtemisIT {

    private static final String DESTINATIONS = """
            <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0"><server><jms-destinations>
                <jms-queue name="failing"><entry name="/queue/failing"/></jms-queue>
            </jms-destinations></server></messaging-deployment>""";

    @Test
    void theSwitchRefusesABacklogAndThenMovesAnUnchangedApplication() throws Exception {
        assumeTrue(AppServer.isWildFly(), "Payara has no Artemis");
        linkHome();
        try (WildFly server = new WildFly(HOME, HOME.resolveSibling("switch"))) {
            server.useFullProfile();
            server.editConfiguration("<jms-queue name=\"DLQ\"", "<jms-queue name=\"orders\" entries=\"jms/orders\"/>$0");
            server.deployAtBoot(AppServer.ear());
            server.start();
            Servers.deploy(server, ShrinkWrap.create(WebArchive.class, "shop.war").addClass(SendingServlet.class));
            assertThat(server.get("/shop/send").body()).isEqualTo("ActiveMQ Artemis has 1");
            Path configuration = server.directory().resolve("configuration/standalone.xml");
            String before = Files.readString(configuration);

            assertThat(run(server, 1)).contains("shop.war: uses jakarta.jms", "queue orders: 1 unconsumed", "Nothing was changed");
            assertThat(run(server, 0, "--check", "--abandon-messages")).contains("bind java:/jms/orders to the queue orders");
            assertThat(configuration).hasContent(before);

            run(server, 0, "--abandon-messages");
            assertThat(server.get("/shop/send").body()).isEqualTo("Milena has 1");
            assertThat(Path.of(configuration + ".before-milena-jms.1")).hasContent(before);
            assertThat(run(server, 0)).contains("Nothing needs to change");

            server.undeploy("shop.war");
            server.administer(Files.writeString(server.directory().resolve("undeploy"), "undeploy milena-jms.rar\n"));
            assertThat(server.get("/milena/health/ready").statusCode()).isEqualTo(200);
        }
    }

    /** The server has WildFly's default node identifier, and a host name that is not unique. */
    @Test
    void aFailedSwitchIsUndoneAndTheNextOneKeepsTheApplicationsBehaviour(@TempDir Path data) throws Exception {
        assumeTrue(AppServer.isWildFly(), "Payara has no Artemis");
        linkHome();
        try (EmbeddedBroker broker = EmbeddedBroker.start(data, new InMemoryMetadataStore(), Map.of());
             Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
             WildFly server = new WildFly(HOME, HOME.resolveSibling("switch-remote"))) {
            server.useFullProfile();
            server.jvmOptions().add("-Djboss.node.name=localhost");
            server.editConfiguration("<address-setting ", "<address-setting name=\"jms.queue.failing.#\" max-delivery-attempts=\"3\"/>$0");
            server.start();
            Servers.deploy(server, ShrinkWrap.create(WebArchive.class, "shop.war").addAsWebInfResource(new StringAsset(DESTINATIONS), "shop-jms.xml")
                    .addClasses(EventsServlet.class, FailingBean.class, DeadLetterBean.class, ExpiryBean.class, DefinedFactoryServlet.class));
            Path configuration = server.directory().resolve("configuration/standalone.xml");
            String before = Files.readString(configuration);
            assertThat(run(server, 1, "--check")).contains("The applications would have no broker");

            // Only the broker can tell that the bean's queue cannot be created.
            admin.createTopics(List.of(new NewTopic("failing", 1, (short) 1).configs(Map.of("milena.jms.destination", "topic")))).all().get();
            assertThat(run(server, 1, "--bootstrap-servers", broker.bootstrap()))
                    .contains("failing is a JMS topic", "The old configuration is restored. The server runs with all its applications.");
            assertThat(configuration).hasContent(before);
            assertThat(server.get("/shop/factory").body()).isEqualTo("ActiveMQ Artemis defined");
            assertFailuresAndExpiry(server);

            admin.deleteTopics(List.of("failing")).all().get();
            run(server, 0, "--bootstrap-servers", broker.bootstrap(), "--abandon-messages");
            assertThat(Files.readString(configuration)).contains("milena.connector.bootstrap.servers", "milena.jms.strict");
            assertFailuresAndExpiry(server);
            Servers.deploy(server, ShrinkWrap.create(WebArchive.class, "bank.war").addClass(DefinedFactoryServlet.class));
            assertThat(List.of(server.get("/shop/factory").body(), server.get("/bank/factory").body())).containsOnly("Milena defined");
        }
    }

    private static void assertFailuresAndExpiry(AppServer server) throws Exception {
        assertThat(server.get("/shop/events?send").statusCode()).isEqualTo(200);
        server.await("the dead letter and the expired message",
                () -> server.get("/shop/events").body().lines().toList().containsAll(List.of("dead poison", "expired late")));
        assertThat(server.get("/shop/events").body().lines())
                .containsExactlyInAnyOrder("failed poison", "failed poison", "failed poison", "dead poison", "expired late");
    }
}
