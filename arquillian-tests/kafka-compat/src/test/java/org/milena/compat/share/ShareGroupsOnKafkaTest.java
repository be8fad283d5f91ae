package org.milena.compat.share;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.KafkaPeer;
import org.milena.testing.LongRun;

/** The contract against Apache Kafka, which validates its assertions. Run it after changing them. */
@LongRun
class ShareGroupsOnKafkaTest extends ShareGroupContract {

    @AutoClose
    private static KafkaPeer kafka;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        kafka = new KafkaPeer(directory).configure(CONFIG)
                .configure(Map.of("share.coordinator.state.topic.num.partitions", "1", "group.share.assignment.interval.ms", "0"));
        kafka.start();
    }

    @Override
    String bootstrap() {
        return kafka.bootstrap();
    }
}
