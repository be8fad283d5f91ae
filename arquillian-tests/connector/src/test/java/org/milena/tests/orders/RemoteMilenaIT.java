package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.broker.faults.ForkedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.server.AppServer;
import org.milena.tests.connector.Sender;
import org.milena.tests.connector.SenderServlet;

/**
 * The sample, the very same file, on a server without Milena: that is elsewhere, in a process of its own, which the server's configuration names. The
 * application's server and the broker are killed each for itself. Beside the sample the stand-alone resource adapter serves an application that
 * brings none.
 */
@LongRun
class RemoteMilenaIT extends OrderService {

    private static final boolean WILDFLY = AppServer.isWildFly();
    /** What the server calls the connection factory in its configuration; and how the application does. */
    private static final String NAME = WILDFLY ? "java:/milena/remote" : "milena/remote";
    private static final String FACTORY = "java:comp/env/milena";

    @TempDir
    static Path directory;

    private static ForkedBroker broker;
    private static PostgreSql postgreSql;

    @BeforeAll
    static void start() throws Exception {
        postgreSql = PostgreSql.startOrSkip();
        broker = new ForkedBroker(directory.resolve("broker"), List.of("-Xmx512m"), Map.of()).start();
        String bootstrap = "127.0.0.1:" + broker.port();
        install("remote", Database.of(postgreSql), new Sample.Remote(bootstrap, script(bootstrap), application()));
    }

    @AfterAll
    static void stopBroker() throws Exception {
        try (PostgreSql database = postgreSql; ForkedBroker forked = broker) {
            stop();
        }
    }

    /** As docs/develop/sending.md has it. */
    private static Path script(String bootstrap) throws Exception {
        String ra = "/subsystem=resource-adapters/resource-adapter=milena";
        String pool = ra + "/connection-definitions=remote";
        return Files.writeString(directory.resolve("remote.script"), WILDFLY ? """
                batch
                %s:add(archive="milena-connector.rar", transaction-support=XATransaction)
                %s:add(class-name="org.milena.connector.ra.MilenaManagedConnectionFactory", jndi-name="%s")
                %s/config-properties=bootstrapServers:add(value="%s")
                %s/config-properties=deliveryTimeoutMs:add(value=10000)
                run-batch
                """.formatted(ra, pool, NAME, pool, bootstrap, pool) : """
                create-connector-connection-pool --raname milena-connector --connectiondefinition org.milena.connector.MilenaConnectionFactory \
                --transactionsupport XATransaction --property 'bootstrapServers=%s:deliveryTimeoutMs=10000' milena-remote
                create-connector-resource --poolname milena-remote %s
                """.formatted(bootstrap.replace(":", "\\:"), NAME));
    }

    /** Its connector, and the API, are those that the server has: WildFly shows them to who depends on them, Payara to who refers to a resource of theirs. */
    private static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "remote.war").addClasses(Sender.class, SenderServlet.class)
                .setManifest(new StringAsset("Dependencies: deployment.milena-connector.rar\n"))
                .setWebXML(new StringAsset("""
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                    <resource-ref>
                        <res-ref-name>milena</res-ref-name>
                        <res-type>org.milena.connector.MilenaConnectionFactory</res-type>
                        <res-auth>Container</res-auth>
                        <lookup-name>%s</lookup-name>
                    </resource-ref>
                </web-app>
                """.formatted(NAME)));
    }

    private static HttpResponse<String> send(String value) throws Exception {
        return server.get("/remote/send?topic=notes&value=" + value + "&factory=" + FACTORY);
    }

    private static List<String> notes() {
        return topics.read("notes").stream().map(record -> record.value()).toList();
    }

    @Override
    int inDoubt() throws Exception {
        return Database.inDoubt(postgreSql);
    }

    @Test
    @Order(6)
    void theStandAloneResourceAdapterServesAnApplicationThatBringsNone() throws Exception {
        HttpResponse<String> answer = send("first");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        server.await("the marker of the commit", topics::nothingIsOpen);
        assertThat(notes()).containsExactly("first");
        assertThat(server.get("/remote/send?rollback&topic=notes&value=never&factory=" + FACTORY).statusCode()).isEqualTo(200);
        assertThat(send("second").statusCode()).isEqualTo(200);
        server.await("the marker of what was rolled back", topics::nothingIsOpen);
        assertThat(notes()).containsExactly("first", "second");
    }

    /** While orders come in. Beans are told what is missing, and are served again when it is there; nothing is lost, and nothing done twice. */
    @Test
    @Order(7)
    void orderRowAndShipmentAgreeAfterTheBrokerWasKilled() throws Exception {
        Random random = Seeds.random();
        int kills = Integer.getInteger("kills", 5);
        for (int kill = 0; kill < kills; kill++) {
            int at = topics.shipped().size() + random.nextInt(100);
            send("outage" + kill + "-", "book", 150);
            server.await(at + " shipments", () -> topics.shipped().size() > at);
            broker.kill();
            try {
                HttpResponse<String> refused = send("lost" + kill);
                assertThat(refused.statusCode()).as(refused.body()).isEqualTo(503);
                assertThat(refused.body()).contains("127.0.0.1:" + broker.port(), "can't be reached: Connection refused", "within 10000 ms");
                assertThat(Sample.orders(server).statusCode()).isEqualTo(200);
            } finally {
                broker.start().awaitServing();
            }
            topics.flush();
            assertExactlyOnce();
            String note = "after" + kill;
            server.await("a bean that sends again", () -> send(note).statusCode() == 200);
            server.await("the marker of the commit", topics::nothingIsOpen);
            assertThat(notes()).endsWith(note).doesNotContain("lost" + kill);
        }
    }

    /** Broker and database have voted, and nobody has told them what was decided: the server's recovery does. */
    @ParameterizedTest
    @Order(9)
    @MethodSource("points")
    void whatIsInDoubtIsEndedByRecovery(Point point) throws Exception {
        haltAt(point);
    }

    static List<Point> points() {
        return List.of(Point.BEFORE_DECISION, Point.AFTER_DECISION);
    }
}
