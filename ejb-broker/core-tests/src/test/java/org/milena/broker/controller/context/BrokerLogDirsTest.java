package org.milena.broker.controller.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataStore;

/** What the controller reads from the metadata store to learn the log directories of other brokers. */
class BrokerLogDirsTest {

    private final MetadataStore store = new InMemoryMetadataStore();
    private final RegisteredBrokers registered = new RegisteredBrokers(1);

    private void startBroker2(long incarnation, String logDirs) {
        store.alterConfigs(BrokerLogDirs.RESOURCE_TYPE, "2", Map.of(BrokerLogDirs.LOG_DIRS, logDirs));
        Member member = new Member(2, incarnation, 0, Member.State.STARTING, List.of(), null, Membership.LEVEL);
        registered.update(new ClusterView(1, 1, 1, Membership.LEVEL, List.of(member)), Map.of());
    }

    @Test
    void aRestartCausesOneReadOfTheBrokersConfigsOnly() {
        List<String> calls = new ArrayList<>();
        MetadataStore recording = (MetadataStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MetadataStore.class},
                (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(store, arguments);
                });
        BrokerConfig config = BrokerConfig.of(Map.of("node.id", "1"));
        BrokerLogDirs logDirs = new BrokerLogDirs(new AdminContext(() -> config, recording, null, null, null, null, null, null, null), registered);
        startBroker2(1, "/a");
        assertThat(logDirs.of(2)).containsExactly(Path.of("/a"));
        startBroker2(2, "/b");
        assertThat(logDirs.of(2)).containsExactly(Path.of("/b"));
        assertThat(logDirs.of(2)).as("from the cache").containsExactly(Path.of("/b"));
        assertThat(calls).containsExactly("loadConfigs", "loadConfigs");
    }
}
