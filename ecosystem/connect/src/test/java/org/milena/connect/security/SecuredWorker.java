package org.milena.connect.security;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.runtime.WorkerDefaults;
import org.milena.connect.testing.TestWorker;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.testing.Wait;

/** Starts workers that use an embedded broker's logins, and administers that broker's users. */
record SecuredWorker(EmbeddedBroker broker, Path dataDirectory, Map<String, String> settings) {

    static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");

    TestWorker start() {
        return start(broker.services());
    }

    TestWorker start(BiFunction<String, Map<String, Object>, Map<String, Object>> services) {
        ServiceSettings parsed = ServiceSettings.of(ServiceKind.CONNECT, settings, dataDirectory);
        ServiceOperations operations = ServiceOperations.of(parsed, () -> services);
        return new TestWorker(parsed, operations, List.of(new ConnectSecurity(parsed, operations))).awaitRunning();
    }

    Users users() {
        return broker.broker().access().users();
    }

    /** Returns an Authorization header of the user. */
    String login(String name, Role role, String... topicPrefixes) {
        users().save(ANNA, new User(name, role, List.of(topicPrefixes), List.of(), false));
        return "Bearer " + users().createToken(ANNA, name, "token-" + users().tokens(ANNA, name).size(), null);
    }

    /** An operator with the explicit right to manage connectors. */
    String manager(String name, String... topicPrefixes) {
        Acl right = Acl.allow("User:" + name, Acl.Operation.ALTER, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "service:connect");
        broker.broker().operations().acls().create(ANNA, List.of(right)).toCompletableFuture().join();
        return login(name, Role.OPERATOR, topicPrefixes);
    }

    /** The login that the broker now issues for a connector. */
    Map<String, Object> loginOf(String user, String job) {
        String grant = broker.broker().access().serviceLogins().grantOf(user).orElseThrow().toString();
        return broker.services().apply("connect/client", Map.of("grant", grant, "job", job));
    }

    boolean accepts(Map<String, Object> login) {
        return broker.broker().access().serviceLogins().verify((String) login.get("username"), (String) login.get("password")).isPresent();
    }

    /** The last value of each key of the config topic, which is what compaction keeps. */
    Map<String, String> compactedConfigs() {
        Properties client = new Properties();
        client.putAll((Map<?, ?>) broker.services().apply("connect/client", Map.of()).get("properties"));
        client.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", "10"));
        TopicPartition partition = new TopicPartition(WorkerDefaults.CONFIG_TOPIC, 0);
        Map<String, String> values = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Wait.until("the end of the config topic", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> values.put(record.key(), record.value()));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }

    /** The audit entries of a connector, the oldest last. */
    List<AuditTrail.Entry> audit(String connector) {
        return broker.broker().access().trail().latest(ANNA, 1_000).stream().filter(entry -> entry.subject().equals(connector)).toList();
    }
}
