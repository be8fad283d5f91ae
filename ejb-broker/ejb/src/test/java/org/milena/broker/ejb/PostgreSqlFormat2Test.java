package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;
import org.postgresql.Driver;

/** Opens the PostgreSQL and the data directories of a cluster of release 700cb6f2. Broker 3 was killed; then brokers 2 and 1 shut down cleanly. */
class PostgreSqlFormat2Test extends Format2Contract {

    private static PostgreSql server;
    private static UpgradedBrokers brokers;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        server = PostgreSql.startOrSkip();
        brokers = new UpgradedBrokers("format-2-postgresql.zip", dir);
        restore(dir.resolve("postgresql.sql"));
        for (int node : List.of(3, 2, 1)) { // the killed broker first, so that it replaces its old address before the others connect to it
            brokers.start(node, Map.of("milena.datasource.url", server.url(), "milena.datasource.user", server.user()));
        }
        Wait.until("all replicas are in sync", () -> partitions().stream().allMatch(each -> each.leader() >= 0 && each.isr().size() == 3));
    }

    private static void restore(Path dump) throws IOException, SQLException {
        Properties login = new Properties();
        login.put("user", server.user());
        try (Connection connection = new Driver().connect(server.url(), login); Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(dump));
        }
    }

    /** As each broker sees them. */
    private static List<PartitionImage> partitions() {
        return brokers.all().stream().flatMap(broker -> broker.metadata().image().topicsByName().values().stream())
                .flatMap(topic -> topic.partitions().stream()).toList();
    }

    @AfterAll
    static void stop() throws Exception {
        try (PostgreSql running = server) {
            if (brokers != null) {
                brokers.close();
            }
        }
    }

    @Override
    UpgradedBrokers brokers() {
        return brokers;
    }

    @Test
    void brokersKeepTheirIdsAndReplicas() {
        assertThat(brokers.all()).extracting(broker -> broker.config().get().nodeId()).containsExactly(3, 2, 1);
        assertThat(partitions()).isNotEmpty().allSatisfy(partition -> assertThat(partition.replicas()).containsExactlyInAnyOrder(1, 2, 3));
        assertThat(brokers.all()).extracting(broker -> broker.logs().log(new TopicPartition("segmented", 0)).orElseThrow().logEndOffset())
                .containsOnly(2500L);
    }
}
