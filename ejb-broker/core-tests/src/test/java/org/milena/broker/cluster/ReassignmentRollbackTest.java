package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;

/** The rollback file of kafka-reassign-partitions names the log directory of each replica, so the tool sends AlterReplicaLogDirs. */
class ReassignmentRollbackTest {

    private static Errors alter(SimAdmin admin, int broker, String path, int partition) {
        AlterReplicaLogDir dir = new AlterReplicaLogDir().setPath(path);
        dir.topics().add(new AlterReplicaLogDirTopic().setName("orders").setPartitions(List.of(partition)));
        AlterReplicaLogDirsRequestData request = new AlterReplicaLogDirsRequestData();
        request.dirs().add(dir);
        return Errors.forCode(admin.ask(broker, request, AlterReplicaLogDirsResponseData.class).results().get(0).partitions().get(0).errorCode());
    }

    @Test
    void theToolRetriesUntilTheReplicaIsBack() {
        SimCluster cluster = new SimCluster(new Random(1), 3);
        SimAdmin admin = new SimAdmin(cluster);
        new SimTopics(cluster).create("orders", 1, 2);
        admin.reassign("orders", 1, 3);
        cluster.world.advance(2_000);
        assertThat(alter(admin, 2, "/logs", 0)).isEqualTo(Errors.REPLICA_NOT_AVAILABLE);
        admin.reassign("orders", 1, 2);
        assertThat(alter(admin, 1, "/logs", 0)).isEqualTo(Errors.NONE);
        assertThat(alter(admin, 2, "/logs/", 0)).isEqualTo(Errors.NONE);
        assertThat(alter(admin, 2, "/größer\0", 0)).isEqualTo(Errors.LOG_DIR_NOT_FOUND);
        assertThat(alter(admin, 2, "/logs", 1)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aMoveBetweenLogDirectoriesIsRefused(@TempDir Path dir) throws Exception {
        List<String> dirs = List.of(dir.resolve("a").toString(), dir.resolve("b").toString());
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("log.dirs", String.join(",", dirs)));
                Admin admin = Admin.create(broker.properties()); Logged log = new Logged("org.milena.broker.controller.logdir.ReplicaLogDirs")) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            TopicPartitionReplica replica = new TopicPartitionReplica("orders", 0, 1);
            String current = admin.describeReplicaLogDirs(List.of(replica)).all().get().get(replica).getCurrentReplicaLogDir();
            admin.alterReplicaLogDirs(Map.of(replica, current)).all().get();
            assertThat(admin.alterReplicaLogDirs(Map.of(replica, dirs.get(1 - dirs.indexOf(current)))).all())
                    .failsWithin(Brokers.TIMEOUT_S, TimeUnit.SECONDS).withThrowableThat()
                    .withCauseInstanceOf(InvalidReplicaAssignmentException.class);
            assertThat(log.messages()).singleElement().asString().contains("orders-0", "Use \"any\" for log_dirs");
        }
    }
}
