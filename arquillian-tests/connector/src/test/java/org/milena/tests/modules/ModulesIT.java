package org.milena.tests.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreArchive;
import org.milena.tests.store.StoreClient;

/** An EAR with milena-cdi in its lib, beside the broker and the standalone adapter. Each module has its own value of one config key. */
class ModulesIT {

    private static final String CONFIG = "META-INF/microprofile-config.properties";
    private static final int PARTITIONS = 3;

    private static AppServer server;
    private static StoreClient client;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        server.deploy(Servers.RAR);
        client = new StoreClient(server, server.bootstrap());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("modules-sales", PARTITIONS, (short) 1), new NewTopic("modules-requests", 1, (short) 1),
                    new NewTopic("modules-flaky", 1, (short) 1))).all().get();
        }
        EnterpriseArchive ear = ear("modules").addAsModule(war("west", "modules.name=west", West.class, StartServlet.class))
                .addAsModule(war("east", "modules.name=east", East.class, StartServlet.class, Sends.class, SendServlet.class, Retried.class))
                .addAsModule(jar("depot", "modules.name=depot", Depot.class, Till.class));
        if (AppServer.isWildFly()) { // its standalone.xml has no Fault Tolerance
            ear.addAsLibrary(new File(Retry.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        Servers.deploy(server, ear);
    }

    @AfterAll
    static void undeploy() throws Exception {
        if (client != null) {
            client.close();
        }
        Servers.SHARED.withMilena();
    }

    private static EnterpriseArchive ear(String name) {
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class, name + ".ear")
                .addAsLibrary(ShrinkWrap.create(JavaArchive.class, "shared.jar").addClasses(Reporter.class, Starts.class));
        StoreArchive.libraries().forEach(library -> ear.addAsLibrary(library.toFile()));
        return ear;
    }

    private static JavaArchive jar(String name, String config, Class<?>... classes) {
        return ShrinkWrap.create(JavaArchive.class, name + ".jar").addClasses(classes).addAsResource(new StringAsset(config), CONFIG);
    }

    private static WebArchive war(String name, String config, Class<?>... classes) {
        return ShrinkWrap.create(WebArchive.class, name + ".war").addClasses(classes).addAsResource(new StringAsset(config), CONFIG)
                .setWebXML(webXml("""
                        <env-entry>
                            <env-entry-name>name</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
                            <env-entry-value>%s</env-entry-value>
                        </env-entry>""".formatted(name)));
    }

    private static StringAsset webXml(String content) {
        return new StringAsset("<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">" + content + "</web-app>");
    }

    private static String send(String way, String end) throws Exception {
        return server.get("/east/send?way=" + way + "&end=" + end).body();
    }

    private static List<String> logged(String text) throws IOException {
        return server.log().stream().filter(line -> line.contains(text)).toList();
    }

    /** Waits for the notes with these endings, and returns all that belong to the transaction. */
    private static List<String> notes(String id, String... endings) {
        return client.awaitValues("modules-notes", Stream.of(endings).map(ending -> id + " " + ending).toList()).stream()
                .filter(note -> note.startsWith(id)).map(note -> note.substring(id.length()).strip()).toList();
    }

    /** The EJB jar borrows {@code java:comp} from the first context path. */
    @Test
    void aListenerHasTheResourcesConfigAndClassLoaderOfItsModule() throws Exception {
        client.send(new ProducerRecord<>("modules-requests", "hello"));

        Map.of("east", "east", "west", "west", "depot", "east").forEach((module, env) -> assertThat(
                Wait.forValue("the report of " + module, () -> client.awaitValues("modules-" + module, List.of()), found -> !found.isEmpty()))
                .containsExactly("hello: env " + env + ", own class loader true"));
        assertThat(server.log()).noneMatch(line -> line.contains("version is not recognized") || line.contains("East.report cannot start"));
    }

    @Test
    void listenersStartAfterTheServletsAndSingletonsOfAllModules() throws Exception {
        assertThat(server.get("/west/start").body().lines()).containsExactlyInAnyOrder("/east [STOPPED]", "/west [STOPPED]", "singleton [STOPPED]");
    }

    @Test
    void aDeliveryThatWaitsInVainForTheLockOfASingletonDoesNotCount() throws Exception {
        for (String listener : List.of("Till.sell", "Till.sellFromQueue")) {
            Wait.until(listener + " to run", () -> server.get("/west/start?listener=" + listener).body().contains("state=RUNNING"));
        }
        List<String> sold = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            client.send(new ProducerRecord<>("modules-sales", partition, null, "item " + partition));
            sold.addAll(List.of("group item " + partition, "queue item " + partition));
        }

        for (String listener : List.of("Till.sell", "Till.sellFromQueue")) {
            assertThat(Wait.forValue("the records of " + listener, () -> server.get("/west/start?listener=" + listener).body(),
                    status -> status.contains("processedRecords=" + PARTITIONS) || !status.contains("deadLetters=0"))).contains("deadLetters=0");
        }
        assertThat(client.awaitValues("modules-sold", sold)).containsExactlyInAnyOrderElementsOf(sold);
        server.awaitLog("did not get the lock of a singleton bean in time");
    }

    @ParameterizedTest
    @CsvSource({"commit, success", "rollback, failure"})
    void callbacksSendAfterTheirTransactionHasCompleted(String end, String observer) throws Exception {
        assertThat(send("observed", end)).isEqualTo("done");

        List<String> notes = notes("observed " + end);
        assertThat(notes).containsOnlyOnce(observer, "completion", "synchronization");
        assertThat(notes.contains("inside")).isEqualTo(end.equals("commit"));
    }

    @Test
    void aMethodWhoseTransactionHasTimedOutCannotSendButItsObserversCan() throws Exception {
        assertThat(send("late", "rollback")).contains("SendException", "has timed out");

        assertThat(notes("late rollback", "failure", "completion"))
                .containsExactlyInAnyOrder("unrelated", "failure", "completion", "second failure", "second completion");
    }

    @Test
    void anEventInATransactionThatIsMarkedForRollbackLetsOnlyItsObserversOfFailureSend() throws Exception {
        assertThat(send("doomed", "rollback")).isEqualTo("done");

        assertThat(notes("doomed rollback")).containsExactlyInAnyOrder("unrelated", "failure", "completion");
    }

    @Test
    void sendsThatEscapeTheirTransactionOrAreRepeatedInItAreLoggedOnce() throws Exception {
        assertThat(List.of(send("escaping", "rollback"), send("escaping", "commit"))).containsOnly("done");

        server.awaitLog("The same record is sent twice to topic modules-twice");
        assertThat(logged("topic modules-twice in one transaction")).hasSize(1);
        assertThat(logged("A send to topic modules-forked runs without a transaction")).hasSize(1);
        assertThat(logged("A send to topic modules-pooled runs without a transaction")).hasSize(1);
        assertThat(logged("A send to topic modules-managed runs without a transaction")).hasSize(1);
        assertThat(logged("to topic modules-notes")).as("warnings about correct sends").noneMatch(line -> line.contains("logged once"));
    }

    @Test
    void aRetryInsideATransactionIsLogged() throws Exception {
        assertThat(logged("has @Retry")).anyMatch(line -> line.contains("Retried.listen")).anyMatch(line -> line.contains("Retried.inside"))
                .noneMatch(line -> line.contains("Retried.outside"));
        if (!AppServer.isWildFly()) {
            client.send(new ProducerRecord<>("modules-flaky", "flaky"));
            server.awaitLog("The same record is sent twice to topic modules-retried");
        }
    }

    @Test
    void aListenerInAnEarWithoutAWebModuleIsReported() throws Exception {
        Servers.deploy(server, ear("webless").addAsModule(jar("webless-ejb", "modules.name=webless", Depot.class, Placeholder.class)));

        server.awaitLog("Depot.report cannot start, and receives no records. Its application has no web module");
        assertUnready();
        server.undeploy("webless.ear");
    }

    @Test
    @LongRun
    void aListenerWhoseWebModuleLeavesOutTheInitializerIsReported() throws Exception {
        WebArchive war = ShrinkWrap.create(WebArchive.class, "ordered.war").addClasses(Reporter.class, West.class)
                .setWebXML(webXml("<absolute-ordering/>"));
        StoreArchive.libraries().forEach(library -> war.addAsLibrary(library.toFile()));
        Servers.deploy(server, war);

        assertUnready();
        server.awaitLog("West.report cannot start, and receives no records. Its web module does not run the initializer");
        server.undeploy("ordered.war");
    }

    /** WildFly's standalone.xml has no MicroProfile Health. */
    private static void assertUnready() throws Exception {
        if (!AppServer.isWildFly()) {
            assertThat(server.get("/health/ready").body()).contains("DOWN").containsPattern("\\.report\" *: *\"STOPPED\"");
        }
        assertThat(server.get("/milena/health/ready").statusCode()).isEqualTo(200);
    }

    /** Payara gives each WAR of such an EAR a CDI container of its own. */
    @Test
    @LongRun
    void theWarsOfAnEarWithoutAnEjbJarHaveTheirOwnResourcesToo() throws Exception {
        String topics = "\nmilena.connector.listener.East.report.topic=modules-pair\nmilena.connector.listener.West.report.topic=modules-pair";
        Servers.deploy(server, ear("pair").addAsModule(war("north", "modules.name=north" + topics, East.class))
                .addAsModule(war("south", "modules.name=south" + topics, West.class)));
        client.send(new ProducerRecord<>("modules-pair", "hello"));

        for (String module : List.of("north", "south")) {
            assertThat(client.awaitValues("modules-" + module, List.of("hello: env " + module + ", own class loader true"))).hasSize(1);
        }
        server.undeploy("pair.ear");
    }

    @Test
    @LongRun
    void listenersOfTwoModulesCannotShareAGroupAndATopic() {
        EnterpriseArchive ear = ear("clash").addAsModule(war("left", "modules.name=same", East.class))
                .addAsModule(war("right", "modules.name=same", West.class)).addAsModule(jar("clash-ejb", "", Placeholder.class));

        assertThatThrownBy(() -> Servers.deploy(server, ear)).hasMessageContaining("It has the group modules-same and a topic in common");
    }

    @Test
    @LongRun
    void aKeyForTheListenerOfAnotherModuleIsRefused() {
        EnterpriseArchive ear = ear("misplaced").addAsModule(war("first", "milena.connector.listener.Depot.report.group=unread"))
                .addAsModule(war("second", "")).addAsModule(jar("misplaced-ejb", "modules.name=misplaced", Depot.class, Placeholder.class));

        assertThatThrownBy(() -> Servers.deploy(server, ear)).hasMessageContaining("sets [milena.connector.listener.Depot.report.group]");
    }

    @Test
    @LongRun
    void aDefaultThatDoesNotReachAnEjbJarIsWarnedOf() throws Exception {
        Servers.deploy(server, ear("partial").addAsModule(war("third", "milena.connector.json.mapper=builtin")).addAsModule(war("fourth", ""))
                .addAsModule(jar("partial-ejb", "modules.name=partial", Depot.class, Placeholder.class)));

        server.awaitLog("sets [milena.connector.json.mapper]. In an EAR with several WARs");
        server.undeploy("partial.ear");
    }

    @Test
    @LongRun
    void anEjbJarStillHasTheConfigOfTheOnlyWar() throws Exception {
        Servers.deploy(server, ear("single").addAsModule(war("only", "modules.name=single"))
                .addAsModule(jar("single-ejb", "milena.connector.listener.Depot.report.topic=modules-single-requests", Depot.class,
                        Placeholder.class)));
        client.send(new ProducerRecord<>("modules-single-requests", "hello"));

        assertThat(client.awaitValues("modules-single", List.of("hello: env only, own class loader true"))).hasSize(1);
        server.undeploy("single.ear");
    }
}
