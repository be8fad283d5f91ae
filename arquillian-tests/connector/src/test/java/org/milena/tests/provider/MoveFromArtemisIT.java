package org.milena.tests.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.WildFly;
import org.milena.tests.server.Servers;

/** Moves the backlog of WildFly's Artemis to the broker in that server, with a command that is killed twice. */
@LongRun
class MoveFromArtemisIT {

    private static final String DESTINATIONS = "<jms-queue name=\"orders\" entries=\"jms/orders\"/><jms-topic name=\"news\" entries=\"jms/news\"/>";
    private static final String STOP_BEAN = "/deployment=shop.war/subsystem=ejb3/message-driven-bean=NewsBean:stop-delivery\n";

    @Test
    void theApplicationFindsItsBacklogInMilena() throws Exception {
        assumeTrue(AppServer.isWildFly(), "Payara has no Artemis");
        SwitchCommand.linkHome();
        try (WildFly server = new WildFly(SwitchCommand.HOME, SwitchCommand.HOME.resolveSibling("move"))) {
            server.useFullProfile();
            server.editConfiguration("<jms-queue name=\"DLQ\"", DESTINATIONS + "$0");
            server.deployAtBoot(AppServer.ear());
            server.start();
            Servers.deploy(server, ShrinkWrap.create(WebArchive.class, "shop.war").addClasses(BacklogServlet.class, NewsBean.class));
            String[] move = {"--move-messages", "--move-to", server.bootstrap()};
            server.get("/shop/backlog?non-persistent");
            assertThat(SwitchCommand.run(server, 1, move)).contains("queue DLQ has 1 NON_PERSISTENT messages", "Nothing was changed");
            assertThat(server.get("/shop/backlog?dead-letter").body()).isEqualTo("volatile");
            server.administer(Files.writeString(server.directory().resolve("stop-bean"), STOP_BEAN));
            assertThat(server.get("/shop/backlog?fill").statusCode()).isEqualTo(200);

            Path files = server.directory().resolve("data/milena-jms-move");
            killWhen(server, move, () -> Files.exists(files.resolve("journal-copy")));
            assertThat(SwitchCommand.run(server, 1)).contains("The move of Artemis' messages is unfinished");
            killWhen(server, move, () -> startedBacklogs(files) >= 2);

            int orders = BacklogServlet.ORDERS + 1;
            assertThat(SwitchCommand.run(server, 0, move)).contains("queue orders: " + orders + " in Artemis, " + orders + " in Milena",
                    "shared durable subscription shop.news of news: 1 in Artemis, 1 in Milena");
            assertThat(files).doesNotExist();
            assertThat(server.get("/shop/backlog?orders").body()).isEqualTo("Milena has delivered all in order, and then null");
            assertThat(server.get("/shop/backlog?dead-letter").body()).isEqualTo("dead");
            server.await("the bean's message", () -> server.get("/shop/backlog?news").body().equals("[eu]"));
            assertThat(SwitchCommand.run(server, 0, move)).contains("Nothing needs to change");
        }
    }

    private static void killWhen(AppServer server, String[] options, Callable<Boolean> condition) {
        try (ExternalProcess command = SwitchCommand.start(server, options)) {
            Wait.until("the moment to kill the command", ExternalProcess.PATIENCE, () -> condition.call() || !command.isAlive());
            assertThat(command.isAlive()).as("%s %s", command.out(), command.err()).isTrue();
            ProcessHandle.of(command.pid()).orElseThrow().destroyForcibly();
            command.awaitExit(ExternalProcess.PATIENCE);
        }
    }

    private static long startedBacklogs(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(each -> each.toString().endsWith(".started")).count();
        }
    }
}
