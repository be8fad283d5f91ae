package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.InternalThreadLocalMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.BrokerAddress;
import org.milena.broker.api.operation.BrokerOperations.Cluster;
import org.milena.broker.api.operation.Setting;

/** The cluster as the console sees it. */
class BrokerRequestsTest extends OperationsFixture {

    private BrokerOperations brokers() {
        return operations().brokers();
    }

    @Test
    void theClusterIsThatOfKafkasClients() throws Exception {
        int id = admin.describeCluster().controller().get(30, TimeUnit.SECONDS).id();
        assertThat(get(brokers().cluster(ANNA))).isEqualTo(new Cluster(admin.describeCluster().clusterId().get(30, TimeUnit.SECONDS), id,
                List.of(new BrokerAddress(id, "127.0.0.1", broker.port(), null))));
    }

    @Test
    void logDirectoriesSayWhatLiesThere() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1))).all().get(30, TimeUnit.SECONDS);
        int id = get(brokers().cluster(ANNA)).controller();
        Map<String, LogDirDescription> kafkas = admin.describeLogDirs(List.of(id)).allDescriptions().get(30, TimeUnit.SECONDS).get(id);
        assertThat(get(brokers().logDirectories(ANNA, id))).hasSize(1).first().satisfies(directory -> {
            assertThat(kafkas).containsOnlyKeys(directory.path());
            assertThat(directory.online()).isTrue();
            assertThat(directory.partitions()).isEqualTo(3);
            assertThat(directory.totalBytes()).isEqualTo(kafkas.get(directory.path()).totalBytes().getAsLong());
        });
    }

    @Test
    void settingsAreSeenAndAltered() throws Exception {
        int id = get(brokers().cluster(ANNA)).controller();
        get(brokers().alterSettings(ANNA, null, Map.of("log.retention.ms", "70000")));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
        ConfigEntry kafkas = admin.describeConfigs(Set.of(resource)).all().get(30, TimeUnit.SECONDS).get(resource).get("log.retention.ms");
        Setting ours = get(brokers().settings(ANNA, id)).stream().filter(setting -> setting.name().equals("log.retention.ms"))
                .findFirst().orElseThrow();
        assertThat(ours.value()).isEqualTo(kafkas.value()).isEqualTo("70000");
        assertThat(ours.otherwise()).as("what holds without it").isEqualTo("log.retention.hours=168");
        assertThat(ours.source()).isEqualTo("DYNAMIC_DEFAULT_BROKER_CONFIG").isEqualTo(kafkas.source().name());
        assertThat(audit.messages()).containsExactly("IncrementalAlterConfigs" + BY_ANNA + "done \"all brokers: log.retention.ms\"");
    }

    @Test
    void anotherBrokerIsNotAsked() {
        assertFails(brokers().logDirectories(ANNA, 7), "BROKER_NOT_AVAILABLE",
                "The log directories of broker 7 can't be described: There is no broker 7; the cluster has [1]");
    }

    /** A thread of the server lives longer than the broker, and what Netty leaves in it keeps the broker's class loader. */
    @Test
    void nothingOfNettyStaysInTheThreadOfTheCaller() throws Exception {
        CompletableFuture<InternalThreadLocalMap> left = new CompletableFuture<>();
        new Thread(() -> {
            brokers().cluster(ANNA).toCompletableFuture().join();
            left.complete(InternalThreadLocalMap.getIfSet());
        }).start();
        assertThat(left.get(30, TimeUnit.SECONDS)).isNull();
    }

    /** Whoever waits is told; so is he who comes later. */
    @Test
    void aBrokerThatStopsSaysSo() {
        BrokerOperations operations = brokers();
        broker.close();
        assertFails(operations.cluster(ANNA), "BROKER_NOT_AVAILABLE", "The cluster can't be described: The broker has stopped");
    }
}
