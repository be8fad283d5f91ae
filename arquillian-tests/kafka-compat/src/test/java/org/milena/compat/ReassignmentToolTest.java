package org.milena.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;
import org.milena.testing.process.Tools;

/** Runs a throttled reassignment among three brokers with Kafka's own tool, which must print the same output as against Apache Kafka. */
class ReassignmentToolTest {

    private static final String TOOL = "reassign.ReassignPartitionsCommand";
    private static final String NEW_PLAN = "{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[3,1]}]}";
    private static final String OLD_PLAN = "{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1,2]}]}";
    private static final int RECORDS = 50;

    @TempDir
    private Path directory;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private List<EmbeddedBroker> brokers = List.of();
    private Admin admin;
    @AutoClose
    private Tools tools;

    @BeforeEach
    void start() throws Exception {
        brokers = IntStream.rangeClosed(1, 3).mapToObj(id -> EmbeddedBroker.startMember(directory.resolve("node-" + id), store.forAnother(),
                Map.of("node.id", String.valueOf(id), "milena.log.dir.min.free", "0", "replica.fetch.max.bytes", "1000"))).toList();
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        tools = new Tools("--bootstrap-server", bootstrap());
        Wait.until("three brokers in the metadata of each", // including the controller's metadata
                () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().brokers().size() == 3));
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2))))).all().get(60, TimeUnit.SECONDS);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap(), "batch.size", "0"),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", new byte[1_000])).get(60, TimeUnit.SECONDS);
            }
        }
    }

    @AfterEach
    void stop() {
        if (admin != null) {
            admin.close();
        }
        brokers.forEach(EmbeddedBroker::close);
    }

    private String bootstrap() {
        return brokers.stream().map(EmbeddedBroker::bootstrap).collect(Collectors.joining(","));
    }

    private void awaitReassignment() {
        Wait.until("the end of the reassignment", () -> admin.listPartitionReassignments().reassignments().get(60, TimeUnit.SECONDS).isEmpty());
    }

    private String tool(String... arguments) {
        Tools.Result result = tools.run(TOOL, arguments);
        return result.ok().out() + result.err();
    }

    private String withPlan(String plan, String... arguments) throws IOException {
        Path file = Files.writeString(directory.resolve("plan.json"), plan);
        return tool(Stream.concat(Stream.of(arguments), Stream.of("--reassignment-json-file", file.toString())).toArray(String[]::new));
    }

    /** Returns the replication throttle configs that are set on the topic and on the brokers. */
    private Map<String, String> throttles() throws Exception {
        Map<String, String> throttles = new TreeMap<>();
        List<ConfigResource> resources = Stream.concat(Stream.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders")),
                IntStream.rangeClosed(1, 3).mapToObj(id -> new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id)))).toList();
        admin.describeConfigs(resources).all().get(60, TimeUnit.SECONDS).forEach((resource, config) -> config.entries().stream()
                .filter(entry -> entry.name().contains("throttled") && entry.source() != ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                .forEach(entry -> throttles.put(resource.name() + " " + entry.name(), entry.value())));
        return throttles;
    }

    @Test
    void aReassignmentIsThrottledAndVerifyClearsTheThrottle() throws Exception {
        Path topics = Files.writeString(directory.resolve("topics.json"), "{\"version\":1,\"topics\":[{\"topic\":\"orders\"}]}");
        assertThat(tool("--generate", "--topics-to-move-json-file", topics.toString(), "--broker-list", "1,2,3"))
                .contains("Current partition replica assignment\n" + OLD_PLAN.replace("]}]}", "],\"log_dirs\":[\"" + directory.resolve("node-1/logs")
                        + "\",\"" + directory.resolve("node-2/logs") + "\"]}]}"),
                        "Proposed partition reassignment configuration\n{\"version\":1,");

        String executed = withPlan(NEW_PLAN, "--execute", "--throttle", "1");
        assertThat(executed).contains("Save this to use as the --reassignment-json-file option during rollback",
                "Warning: You must run --verify periodically", "The inter-broker throttle limit was set to 1 B/s",
                "Successfully started partition reassignment for orders-0");
        assertThat(throttles()).containsEntry("orders leader.replication.throttled.replicas", "0:1,0:2")
                .containsEntry("orders follower.replication.throttled.replicas", "0:3")
                .containsEntry("3 follower.replication.throttled.rate", "1").hasSize(8);
        assertThat(tool("--list")).contains("Current partition reassignments:\norders-0: replicas: 3,1,2. adding: 3. removing: 2.");
        assertThat(withPlan(NEW_PLAN, "--verify")).contains("Reassignment of partition orders-0 is still in progress.").doesNotContain("Clearing");
        assertThatThrownBy(() -> withPlan(OLD_PLAN, "--execute"))
                .hasMessageContaining("Cannot execute because there is an existing partition assignment.");

        assertThat(withPlan(NEW_PLAN, "--execute", "--additional", "--throttle", "100000000")).contains("Successfully started");
        awaitReassignment();
        assertThat(withPlan(NEW_PLAN, "--verify")).contains("Reassignment of partition orders-0 is completed.",
                "Clearing broker-level throttles on brokers 1,2,3", "Clearing topic-level throttles on topic orders");
        assertThat(throttles()).isEmpty();

        withPlan(OLD_PLAN, "--execute", "--throttle", "1");
        assertThat(withPlan(OLD_PLAN, "--cancel"))
                .contains("Successfully cancelled partition reassignment for: orders-0", "Clearing broker-level throttles");
        assertThat(throttles()).isEmpty();
        assertThat(withPlan(OLD_PLAN, "--verify"))
                .contains("There is no active reassignment of partition orders-0, but replica set is 1,3 rather than 1,2.");

        String rollback = executed.lines().filter(line -> line.startsWith("{")).findFirst().orElseThrow();
        assertThat(withPlan(rollback, "--execute", "--timeout", "60000"))
                .contains("Successfully started moving log directory to " + directory.resolve("node-2/logs"));
        awaitReassignment();
        assertThat(withPlan(rollback, "--verify")).contains("Reassignment of partition orders-0 is completed.",
                "Reassignment of replica orders-0-2 completed successfully.");
    }
}
