package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.ResourceException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Tests the topics that an application declares, passed to the resource adapter in the way that an application server passes them. */
@Timeout(120)
class DeclaredTopicTest {

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final MilenaResourceAdapter adapter = new MilenaResourceAdapter();
    private EmbeddedBroker broker;

    @BeforeEach
    void start() {
        broker = start(0);
    }

    @AfterEach
    void stop() {
        adapter.stop();
        broker.close();
    }

    private EmbeddedBroker start(int port) {
        return EmbeddedBroker.start(dir, store, Map.of("num.partitions", "2", "listeners", "PLAINTEXT://127.0.0.1:" + port));
    }

    private DeclaredTopic topic(String name, String partitions, String configs) {
        Map<String, String> properties = new HashMap<>(Map.of("bootstrapServers", broker.bootstrap()));
        properties.put("topic", name);
        properties.put("partitions", partitions);
        properties.put("configs", configs);
        return DeclaredTopic.of(properties);
    }

    /** Returns the topic's partition count, or 0 if the topic does not exist. */
    private int partitions(String topic) throws Exception {
        try (Admin admin = Admin.create(broker.properties())) {
            return admin.listTopics().names().get().contains(topic)
                    ? admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().size() : 0;
        }
    }

    private void send(String topic) throws Exception {
        MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
        factory.setResourceAdapter(adapter);
        factory.setBootstrapServers(broker.bootstrap());
        try (MilenaConnection connection = ((MilenaConnectionFactory) factory.createConnectionFactory(new OneConnectionPool())).getConnection()) {
            connection.send(topic, "v");
        }
    }

    /** The adapter has not been started here, because WildFly configures declared topics before it starts the adapter. */
    @Test
    void theTopicIsCreatedOnceTheServerHasConfiguredIt() throws Exception {
        DeclaredTopic orders = topic("orders", " 5 ", "retention.ms=4711, cleanup.policy=[compact,delete]");
        orders.setResourceAdapter(adapter);
        assertThat(orders.name()).isEqualTo("orders");
        assertThat(orders.definition().configs()).isEqualTo(Map.of("retention.ms", "4711", "cleanup.policy", "compact,delete"));
        assertThat(partitions("orders")).isEqualTo(5);
    }

    @Test
    void anExistingTopicIsUnchangedAndTheDifferenceIsLoggedOnce() throws Exception {
        topic("there", "3", null).setResourceAdapter(adapter);
        try (Logged log = new Logged(TopicDeclaration.class.getName())) {
            topic("there", "6", null).setResourceAdapter(adapter);
            topic("there", "6", null).setResourceAdapter(adapter);
            assertThat(log.messages()).containsExactly("Topic there already exists and differs from its declaration. It is left unchanged: it has 3 "
                    + "partitions, not 6. To change the topic: kafka-topics.sh --bootstrap-server " + broker.bootstrap() + " --alter --topic there "
                    + "--partitions 6");
        }
        assertThat(partitions("there")).isEqualTo(3);
    }

    @Test
    void creationIsRetriedUntilTheBrokerIsAvailable() throws Exception {
        DeclaredTopic declared = topic("later", "5", null);
        int port = broker.port();
        broker.close();
        try (Logged log = new Logged(TopicDeclaration.class.getName())) {
            declared.setResourceAdapter(adapter);
            assertThat(log.messages()).singleElement().asString().startsWith("The declared topic later cannot be created yet: ")
                    .endsWith("Creation is retried, and message-driven beans wait for the topic");
            assertThat(log.levels()).containsExactly(Level.WARNING);
        }
        broker = start(port);
        List<String> seen = new CopyOnWriteArrayList<>();
        try (InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), "later")) {
            server.deploy((RecordListener<String, String>) record -> seen.add(record.value()), false);
            Wait.until("the topic is created", () -> server.adapter.clients() != null && exists("later"));
            assertThat(partitions("later")).isEqualTo(5);
            InboundFixture.send(broker, "later", 4, "v");
            Wait.until("the delivery", () -> seen.equals(List.of("v")));
        }
    }

    /** An application server starts its deployments in parallel, so at any start an application may be ready before the broker. */
    @Test
    void aLocalBrokerThatIsStillStartingCausesNoWarning() throws Exception {
        try (Logged log = new Logged(TopicDeclaration.class.getName())) {
            DeclaredTopic.of(Map.of("topic", "soon")).setResourceAdapter(adapter);
            assertThat(log.messages()).singleElement().asString()
                    .startsWith("The declared topic soon cannot be created yet: No Milena runs in this server");
            assertThat(log.levels()).containsExactly(Level.INFO);
        }
    }

    private boolean exists(String topic) {
        try {
            return partitions(topic) > 0;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void sendingToAMissingTopicCreatesItAsDeclared() throws Exception {
        adapter.start(new FakeServer());
        topic("deleted", "5", null).setResourceAdapter(adapter);
        try (Admin admin = Admin.create(broker.properties())) {
            admin.deleteTopics(List.of("deleted")).all().get();
        }
        send("deleted");
        assertThat(partitions("deleted")).isEqualTo(5);
        adapter.stop();
        adapter.start(new FakeServer());
        try (Admin admin = Admin.create(broker.properties())) {
            admin.deleteTopics(List.of("deleted")).all().get();
        }
        send("deleted");
        assertThat(partitions("deleted")).as("the topic is no longer declared").isEqualTo(2);
    }

    @Test
    void anInvalidDeclarationFailsTheDeploymentWithTheReason() {
        assertThatThrownBy(() -> topic(null, "1", null).setResourceAdapter(adapter)).isInstanceOf(ResourceException.class)
                .hasMessage("A declared topic needs the property topic, which is the name of the Kafka topic");
        assertThatThrownBy(() -> topic("wrong", "0", null).setResourceAdapter(adapter)).isInstanceOf(ResourceException.class)
                .hasMessage("partitions must be at least 1, not 0");
        assertThatThrownBy(() -> topic("wrong", "1", "retention.ms").setResourceAdapter(adapter)).isInstanceOf(ResourceException.class)
                .hasMessage("configs of topic wrong must be name=value pairs separated by commas, with brackets around a value that contains commas, "
                        + "as in retention.ms=604800000,cleanup.policy=[compact,delete]; not \"retention.ms\"");
        assertThatThrownBy(() -> topic("wrong", "1", "retention=1").setResourceAdapter(adapter)).isInstanceOf(ResourceException.class)
                .hasMessageStartingWith("Topic wrong cannot be created as declared: ").hasMessageContaining("retention");
        assertThat(TopicDeclaration.definition(broker.bootstrap(), "wrong")).as("a failed deployment leaves no declaration").isNull();
    }

    @Test
    void beansReferToTopicsByKafkaNameOrJndiName() throws Exception {
        assertThat(TopicNameResolver.resolveNames(null, Map.of())).isNull();
        assertThat(TopicNameResolver.resolveNames("orders, returns", Map.of())).isEqualTo("orders, returns");
        assertThat(TopicNameResolver.resolveNames("orders, java:app/returns", Map.of("java:app/returns", topic("back", null, null))))
                .isEqualTo("orders,back");
        assertThatThrownBy(() -> TopicNameResolver.resolveNames("orders, java:app/returns", Map.of())).isInstanceOf(ResourceException.class)
                .hasMessage("topics: no declared topic has the JNDI name java:app/returns. Declare it on the bean or in the bean's module");
    }
}
