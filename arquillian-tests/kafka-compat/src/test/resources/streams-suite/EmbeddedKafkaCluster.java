package org.apache.kafka.streams.integration.utils;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.server.util.MockTime;
import org.apache.kafka.test.TestUtils;

/**
 * Takes the place of the class by which Kafka's Streams integration tests start their brokers. It prints a line with the configs, and
 * {@code KafkaStreamsSuiteTest} responds with the address of one new broker. Topics therefore have one replica.
 */
public final class EmbeddedKafkaCluster {

    private static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

    /** The tests take the timestamps of their records from it. */
    public final MockTime time = new MockTime();

    private final Properties config;
    private String bootstrap;
    private Admin admin;

    public EmbeddedKafkaCluster(int brokers) {
        this(brokers, new Properties());
    }

    public EmbeddedKafkaCluster(int brokers, Properties config) {
        this.config = config;
    }

    public void start() throws IOException {
        System.out.println("suite: start " + config.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
        bootstrap = INPUT.readLine();
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    public void stop() {
        admin.close();
    }

    public String bootstrapServers() {
        return bootstrap;
    }

    public void createTopics(String... names) throws InterruptedException {
        for (String name : names) {
            createTopic(name);
        }
    }

    public void createTopic(String name) throws InterruptedException {
        createTopic(name, 1, 1);
    }

    public void createTopic(String name, int partitions, int replicas) throws InterruptedException {
        get(admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all());
        TestUtils.waitForCondition(() -> get(admin.listTopics().names()).contains(name), "Topic " + name + " is not listed");
    }

    public void deleteTopics(String... names) {
        delete(List.of(names));
    }

    public void deleteTopic(String name) {
        deleteTopics(name);
    }

    public void deleteAllTopics() {
        delete(get(admin.listTopics().names()));
    }

    private void delete(Collection<String> names) {
        admin.deleteTopics(names).topicNameValues().values().forEach(EmbeddedKafkaCluster::get);
    }

    public void setGroupSessionTimeout(String group, int millis) {
        configure(group, "streams.session.timeout.ms", millis);
    }

    public void setGroupHeartbeatTimeout(String group, int millis) {
        configure(group, "streams.heartbeat.interval.ms", millis);
    }

    public void setGroupStandbyReplicas(String group, int replicas) {
        configure(group, "streams.num.standby.replicas", replicas);
    }

    public void setGroupStreamsInitialRebalanceDelay(String group, int millis) {
        configure(group, "streams.initial.rebalance.delay.ms", millis);
    }

    private void configure(String group, String key, int value) {
        get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                List.of(new AlterConfigOp(new ConfigEntry(key, String.valueOf(value)), AlterConfigOp.OpType.SET)))).all());
    }

    /** The tests delete topics that may not exist, so that error yields null. */
    private static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException | InterruptedException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return null;
            }
            throw new IllegalStateException(e);
        }
    }
}
