package org.milena.tests.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.Test;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;
import org.slf4j.Logger;

/** Beans with their own Avro library use the registry in their server, with no URL and no login. */
class AvroBeansIT {

    @Test
    void beansSendAndReceiveAvro() throws Exception {
        AppServer server = Servers.SHARED.withMilena();
        Map<String, Object> config = Map.of("bootstrap.servers", server.bootstrap());
        try (Admin admin = Admin.create(config);
                KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(Stream.of("greetings", "greetings-avro", "greetings-json").map(name -> new NewTopic(name, 1, (short) 1)).toList())
                    .all().get();
            producer.send(new ProducerRecord<>("greetings", "Grüße 안녕")).get();
        }
        Servers.deploy(server, application());
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("greetings-json", 0)));
            consumer.seekToBeginning(consumer.assignment());
            server.await("the forwarded record", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return !values.isEmpty();
            });
        } finally {
            server.undeploy("avro.ear");
        }
        assertThat(values).containsExactly("{\"text\": \"Grüße 안녕\"}");
    }

    private static EnterpriseArchive application() throws Exception {
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class, "avro.ear").addAsModule(Servers.RAR.toFile(), "milena-connector.rar")
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "avro-ejb.jar").addClasses(AvroSender.class, AvroReceiver.class));
        for (Class<?> library : List.of(Schema.class, ObjectMapper.class, JsonFactory.class, JsonValue.class, Logger.class)) {
            ear.addAsLibrary(Path.of(library.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile());
        }
        return ear;
    }
}
