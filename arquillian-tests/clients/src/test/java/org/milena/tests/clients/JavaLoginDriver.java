package org.milena.tests.clients;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The login driver of the Java client from 2.0 on; see drivers/README.md. It runs in a JVM of its own, since krb5.conf is JVM-wide. */
public final class JavaLoginDriver {

    private JavaLoginDriver() { }

    /** @param arguments system properties, as {@code KEY=VALUE} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.getProperties().putAll(properties(List.of(arguments)));
        for (String line : new String(System.in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
            List<String> fields = List.of(line.split("\t"));
            try {
                System.out.println("read " + roundTrip(fields.get(0), properties(fields.subList(1, fields.size()))));
            } catch (ExecutionException | KafkaException e) {
                System.out.println("error " + e + ", caused by " + e.getCause());
            }
        }
    }

    private static Properties properties(List<String> entries) {
        Properties properties = new Properties();
        entries.stream().map(entry -> entry.split("=", 2)).forEach(entry -> properties.put(entry[0], entry[1]));
        return properties;
    }

    private static String roundTrip(String topic, Properties config) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, topic)).get();
        }
        config.putAll(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", "false", "fetch.max.wait.ms", "10", "group.id", topic));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(Duration.ofSeconds(1));
            } while (records.isEmpty());
            return records.iterator().next().value();
        }
    }

    /** Presents the JAAS option {@code password} as a bearer token. Clients before 3.1 cannot fetch one themselves. */
    public static final class GivenToken implements AuthenticateCallbackHandler {

        private String token;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
            token = (String) jaas.get(0).getOptions().get("password");
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (!(callback instanceof OAuthBearerTokenCallback request)) {
                    throw new UnsupportedCallbackException(callback);
                }
                request.token(new Token(token, Set.of(), System.currentTimeMillis() + Duration.ofHours(1).toMillis(), "client", null));
            }
        }

        @Override
        public void close() {
            // holds no resources
        }
    }

    /** The broker sees only the value. */
    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs) implements OAuthBearerToken {
    }
}
