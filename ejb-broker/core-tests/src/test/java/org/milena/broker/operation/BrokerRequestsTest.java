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

/** Tests the cluster and broker operations of the console. */
class BrokerRequestsTest extends OperationsFixture {

    private BrokerOperations brokers() {
        return operations().brokers();
    }

    @Test
    void theClusterDescriptionMatchesTheAdminClient() throws Exception {
        int id = admin.describeCluster().controller().get(30, TimeUnit.SECONDS).id();
        assertThat(get(brokers().cluster(ANNA))).isEqualTo(new Cluster(admin.describeCluster().clusterId().get(30, TimeUnit.SECONDS), id,
                List.of(new BrokerAddress(id, "127.0.0.1", broker.port(), null))));
    }

    @Test
    void logDirectoriesReportTheirPartitionsAndSize() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1))).all().get(30, TimeUnit.SECONDS);
        int id = get(brokers().cluster(ANNA)).controller();
        Map<String, LogDirDescription> adminView = admin.describeLogDirs(List.of(id)).allDescriptions().get(30, TimeUnit.SECONDS).get(id);
        assertThat(get(brokers().logDirectories(ANNA, id))).hasSize(1).first().satisfies(directory -> {
            assertThat(adminView).containsOnlyKeys(directory.path());
            assertThat(directory.online()).isTrue();
            assertThat(directory.partitions()).isEqualTo(3);
            assertThat(directory.totalBytes()).isEqualTo(adminView.get(directory.path()).totalBytes().getAsLong());
        });
    }

    @Test
    void configsAreDescribedAndAltered() throws Exception {
        int id = get(brokers().cluster(ANNA)).controller();
        get(brokers().alterSettings(ANNA, null, Map.of("log.retention.ms", "70000")));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
        ConfigEntry adminView = admin.describeConfigs(Set.of(resource)).all().get(30, TimeUnit.SECONDS).get(resource).get("log.retention.ms");
        Setting actual = get(brokers().settings(ANNA, id)).stream().filter(setting -> setting.name().equals("log.retention.ms"))
                .findFirst().orElseThrow();
        assertThat(actual.value()).isEqualTo(adminView.value()).isEqualTo("70000");
        assertThat(actual.otherwise()).as("the fallback value").isEqualTo("log.retention.hours=168");
        assertThat(actual.source()).isEqualTo("DYNAMIC_DEFAULT_BROKER_CONFIG").isEqualTo(adminView.source().name());
        assertThat(audit.messages()).containsExactly("IncrementalAlterConfigs" + BY_ANNA + "done \"all brokers: log.retention.ms\"");
    }

    @Test
    void aRequestForAnUnknownBrokerFails() {
        assertFails(brokers().logDirectories(ANNA, 7), "BROKER_NOT_AVAILABLE",
                "The log directories of broker 7 can't be described: There is no broker 7; the cluster has [1]");
    }

    /** Application server threads outlive the broker, and Netty's thread-locals would keep the broker's class loader from being collected. */
    @Test
    void noNettyThreadLocalsRemainInTheCallingThread() throws Exception {
        CompletableFuture<InternalThreadLocalMap> nettyThreadLocals = new CompletableFuture<>();
        new Thread(() -> {
            brokers().cluster(ANNA).toCompletableFuture().join();
            nettyThreadLocals.complete(InternalThreadLocalMap.getIfSet());
        }).start();
        assertThat(nettyThreadLocals.get(30, TimeUnit.SECONDS)).isNull();
    }

    @Test
    void operationsFailAfterTheBrokerHasStopped() {
        BrokerOperations operations = brokers();
        broker.close();
        assertFails(operations.cluster(ANNA), "BROKER_NOT_AVAILABLE", "The cluster can't be described: The broker has stopped");
    }
}
