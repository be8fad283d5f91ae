package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The broker runs without Kafka's server. Tests use only the generated record classes of its coordinators. */
class ClassPathTest {

    @Test
    void kafkasServerIsNotOnTheClassPath() {
        for (String name : List.of("kafka.server.KafkaConfig", "org.apache.kafka.storage.internals.log.LogSegment",
                "org.apache.kafka.server.common.MetadataVersion")) {
            assertThat(getClass().getClassLoader().getResource(name.replace('.', '/') + ".class")).as(name).isNull();
        }
    }
}
