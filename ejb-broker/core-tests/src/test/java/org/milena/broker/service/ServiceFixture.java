package org.milena.broker.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Calls the service operations of a broker as a service does, and uses their results with Kafka's clients. */
record ServiceFixture(EmbeddedBroker broker) {

    static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");

    /** @param arguments name, value, name, value */
    Map<String, Object> call(String operation, Object... arguments) {
        Map<String, Object> map = new HashMap<>();
        for (int i = 0; i < arguments.length; i += 2) {
            map.put((String) arguments[i], arguments[i + 1]);
        }
        return broker.services().apply(operation, map);
    }

    Properties client(String service, Object... arguments) {
        Map<String, Object> result = call(service + "/client", arguments);
        assertThat(result).doesNotContainKey("error");
        Properties properties = new Properties();
        properties.putAll((Map<?, ?>) result.get("properties"));
        return properties;
    }

    /** Returns the user's grant. */
    String createUser(String name, Role role, String... topicPrefixes) {
        broker.broker().access().users().save(ANNA, new User(name, role, List.of(topicPrefixes), List.of(), false));
        return grant(name);
    }

    String grant(String name) {
        return broker.broker().access().serviceLogins().grantOf(name).orElseThrow().toString();
    }

    void createAcl(Acl acl) {
        broker.broker().operations().acls().create(ANNA, List.of(acl)).toCompletableFuture().join();
    }

    static void createTopic(Properties client, String name) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        }
    }

    static void produce(Properties client, String topic, String value) throws Exception {
        try (KafkaProducer<String, String> producer = producer(client)) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    static KafkaProducer<String, String> producer(Properties client) {
        return new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    /** Commits an offset if the client has a group. */
    static String readFirst(Properties client, String topic) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(with(with(client, "auto.offset.reset", "earliest"),
                "enable.auto.commit", "false"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            String value = Wait.forValue("a record of " + topic, () -> consumer.poll(Duration.ofMillis(50)), records -> !records.isEmpty())
                    .iterator().next().value();
            if (client.containsKey("group.id")) {
                consumer.commitSync();
            }
            consumer.close(CloseOptions.timeout(Duration.ZERO));
            return value;
        }
    }

    static Properties with(Properties client, String key, String value) {
        Properties copy = new Properties();
        copy.putAll(client);
        copy.put(key, value);
        return copy;
    }
}
