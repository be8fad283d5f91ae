package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.Membership;
import org.milena.broker.faults.DefaultClients;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/**
 * Three servers start on the EAR and both WARs of the previous release, whose built checkout {@code -Dmilena.previous} names. They are upgraded one
 * at a time, while clients, a connector and a persistent query run.
 */
@LongRun
@NeedsMachine
class RollingUpgradeTest {
    private static final int NODES = 3;
    private static final String TOPIC = "t";
    private static final List<String> ARCHIVES = List.of("ear/target/milena.ear", "ecosystem/connect/target/milena-connect.war",
            "ecosystem/sql/target/milena-sql.war");

    /** Gives a server the archives of a checkout. */
    private record Step(int node, Path build) { }

    @Test
    void clientsAConnectorAndAQueryContinueThroughAnUpgradeAndARollback() throws Exception {
        Assumptions.assumeFalse(System.getProperty("milena.previous", "").isEmpty(), "needs -Dmilena.previous");
        Path previous = Path.of(System.getProperty("milena.previous"));
        Path current = Nodes.THIS_BUILD;
        // A server can go back only until the last one is upgraded.
        List<Step> steps = List.of(new Step(1, current), new Step(2, current), new Step(1, previous), new Step(3, current), new Step(1, current));
        String raised = "The cluster now uses feature level " + Membership.LEVEL;
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "upgrade-" + System.currentTimeMillis());
        try (Nodes nodes = new Nodes(dir, NODES, System.getProperty("milena.test.wildfly"), previous, List.of("connect", "sql"));
             Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            Wait.until("all brokers", () -> Cluster.get(admin.describeCluster().nodes()).size() == NODES);
            Cluster.get(admin.createTopics(List.of(new NewTopic(TOPIC, NODES, (short) NODES),
                    new NewTopic(ServiceLoad.INPUT, 1, (short) NODES))).all());
            ServiceLoad services = new ServiceLoad(nodes);
            services.start();
            try (DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES)) {
                clients.awaitProgress();
                clients.reset();
                for (Step step : steps) {
                    Wait.until("full ISRs", ServiceLoad.TIMEOUT, () -> FaultInjector.allIsrsAreFull(admin));
                    assertThat(nodes.countLogLines(raised)).isZero();
                    nodes.stop(step.node());
                    for (String archive : ARCHIVES) {
                        nodes.install(step.node(), step.build().resolve(archive));
                    }
                    nodes.start(step.node());
                    services.awaitProgress(step.node());
                    clients.awaitProgress();
                    System.out.println("RollingUpgradeTest: " + step + ", longest waits in ms " + clients.longestWaits());
                }
                Wait.until("this build's feature level", ServiceLoad.TIMEOUT, () -> nodes.countLogLines(raised) > 0);
                services.awaitProgress(1);
                clients.awaitProgress();
                assertThat(clients.rebalances()).as("rebalances").isZero();
            }
            assertThat(nodes.countLogLines("not served|The segment cache (can't|cannot|(has )?failed)")).isZero();
        }
    }
}
