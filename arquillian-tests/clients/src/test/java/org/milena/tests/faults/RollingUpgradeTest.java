package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.Membership;
import org.milena.broker.faults.DefaultClients;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;
import org.milena.tests.streams.StreamsUpgradeCheck;

/**
 * Three servers start on the EAR and both WARs of the previous release, whose built checkout {@code -Dmilena.previous} names. They are upgraded one
 * at a time, while clients, a connector and a persistent query run. The clients' topics are tiered. Everything that the previous release offers
 * must work at every step.
 */
@LongRun
@NeedsMachine
class RollingUpgradeTest {
    private static final int NODES = 3;
    private static final String TOPIC = "t";
    /** The feature level of release 0.5. This build has a higher one only if it has added a feature. */
    private static final int PREVIOUS_LEVEL = 6;
    private static final String LEVEL_RAISED = "The cluster now uses feature level ";
    private static final List<String> ARCHIVES = List.of("ear/target/milena.ear", "ecosystem/connect/target/milena-connect.war",
            "ecosystem/sql/target/milena-sql.war");
    private static final List<Setting> RELEASED_CONFIGS = List.of(
            new Setting(ConfigResource.Type.TOPIC, "max.decompressed.message.bytes", "1000000"),
            new Setting(ConfigResource.Type.TOPIC, "errors.deadletterqueue.group.enable", "true"),
            new Setting(ConfigResource.Type.GROUP, "errors.deadletterqueue.copy.record.enable", "false"),
            new Setting(ConfigResource.Type.GROUP, "streams.num.standby.replicas", "1"),
            new Setting(ConfigResource.Type.GROUP, "milena.share.delayed.delivery.enable", "true"),
            new Setting(ConfigResource.Type.GROUP, "milena.share.key.order.enable", "true"),
            new Setting(ConfigResource.Type.GROUP, "milena.share.redelivery.backoff.ms", "1000"),
            new Setting(ConfigResource.Type.GROUP, "milena.share.priority.enable", "true"),
            new Setting(ConfigResource.Type.TOPIC, "milena.retention.groups", TOPIC));

    /** A config of the topic, or of the group with the same name. */
    private record Setting(ConfigResource.Type type, String name, String value) {
        void validate(Admin admin) {
            AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
            Cluster.get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, TOPIC), List.of(set)),
                    new AlterConfigsOptions().validateOnly(true)).all());
        }
    }

    /** Gives a server the archives of a checkout. */
    private record Step(int node, Path build) { }

    @Test
    void clientsAConnectorAndAQueryContinueThroughAnUpgradeAndARollback() throws Exception {
        Assumptions.assumeFalse(System.getProperty("milena.previous", "").isEmpty(), "needs -Dmilena.previous");
        Path previous = Path.of(System.getProperty("milena.previous"));
        Path current = Nodes.THIS_BUILD;
        // A server can go back only until the last one is upgraded.
        List<Step> steps = List.of(new Step(1, current), new Step(2, current), new Step(1, previous), new Step(3, current), new Step(1, current));
        String raised = LEVEL_RAISED + Membership.LEVEL;
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "upgrade-" + System.currentTimeMillis());
        Map<String, String> tiering = TieredUpgradeCheck.brokerConfigs(dir.resolve("bucket"));
        try (Nodes nodes = new Nodes(dir, NODES, System.getProperty("milena.test.wildfly"), previous, List.of("connect", "sql"), tiering);
             Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            Wait.until("all brokers", () -> Cluster.get(admin.describeCluster().nodes()).size() == NODES);
            Wait.until("the previous feature level", ServiceLoad.TIMEOUT, () -> nodes.countLogLines(LEVEL_RAISED + PREVIOUS_LEVEL) > 0);
            Cluster.get(admin.createTopics(List.of(new NewTopic(TOPIC, NODES, (short) NODES).configs(TieredUpgradeCheck.TOPIC_CONFIGS),
                    new NewTopic(ServiceLoad.INPUT, 1, (short) NODES))).all());
            ServiceLoad services = new ServiceLoad(nodes);
            services.start();
            services.copyTotals(1, "stored");
            services.expect("stored");
            QueueUpgradeCheck queues = new QueueUpgradeCheck(nodes.bootstrap(), admin);
            queues.writeState();
            try (StreamsUpgradeCheck streams = new StreamsUpgradeCheck(nodes.bootstrap(), admin, dir.resolve("streams"))) {
                streams.writeState();
                try (DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES);
                     TieredUpgradeCheck history = new TieredUpgradeCheck(nodes.bootstrap(), admin)) {
                    history.assertEachBrokerUploadsAndServes();
                    clients.awaitProgress();
                    clients.reset();
                    for (Step step : steps) {
                        Wait.until("full ISRs", ServiceLoad.TIMEOUT, () -> FaultInjector.allIsrsAreFull(admin));
                        assertThat(nodes.countLogLines(LEVEL_RAISED + (PREVIOUS_LEVEL + 1))).isZero();
                        nodes.stop(step.node());
                        for (String archive : ARCHIVES) {
                            nodes.install(step.node(), step.build().resolve(archive));
                        }
                        nodes.start(step.node());
                        services.awaitProgress(step.node());
                        if (steps.indexOf(step) == 1) { // If the previous release cannot run this query, it waits for the end of the upgrade.
                            services.copyTotals(step.node(), "created");
                        }
                        clients.awaitProgress();
                        assertTopicCanBeDeleted(admin, "deleted-" + steps.indexOf(step));
                        queues.assertGroupsContinue();
                        streams.assertGroupIsServed();
                        history.assertEachBrokerUploadsAndServes();
                        RELEASED_CONFIGS.forEach(config -> config.validate(admin));
                        System.out.println("RollingUpgradeTest: " + step + ", longest waits in ms " + clients.longestWaits());
                    }
                    Wait.until("this build's feature level", ServiceLoad.TIMEOUT, () -> nodes.countLogLines(raised) > 0);
                    services.expect("created");
                    services.awaitProgress(1);
                    history.assertEachBrokerUploadsAndServes();
                    history.assertUploadsGoOn(TOPIC);
                    clients.awaitProgress();
                    assertThat(clients.rebalances()).as("rebalances").isZero();
                }
                streams.assertApplicationContinues();
            }
            queues.assertGroupsContinue();
            assertTopicCanBeDeleted(admin, "deleted-last");
            assertThat(nodes.countLogLines("not served|The segment cache (can't|cannot|(has )?failed)")).isZero();
        }
    }

    /** The controller asks the transaction coordinators of both releases for prepared branches. That fails while one of them has no leader. */
    private static void assertTopicCanBeDeleted(Admin admin, String topic) {
        Wait.until("full ISRs", ServiceLoad.TIMEOUT, () -> FaultInjector.allIsrsAreFull(admin));
        Cluster.get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) NODES))).all());
        Wait.until("the deletion of " + topic, () -> {
            try {
                Cluster.get(admin.deleteTopics(List.of(topic)).all());
                return true;
            } catch (NotLeaderOrFollowerException e) { // while a coordinator moves
                return false;
            }
        });
        Wait.until("the end of " + topic, () -> !Cluster.get(admin.listTopics().names()).contains(topic));
    }
}
