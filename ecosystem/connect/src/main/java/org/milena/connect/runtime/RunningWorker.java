package org.milena.connect.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.LoaderSwap;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.storage.ConfigBackingStore;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.storage.KafkaOffsetBackingStore;
import org.apache.kafka.connect.storage.KafkaStatusBackingStore;
import org.apache.kafka.connect.storage.OffsetBackingStore;
import org.apache.kafka.connect.util.ConnectUtils;
import org.apache.kafka.connect.util.SharedTopicAdmin;
import org.milena.connect.isolation.PluginDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One life of a Connect worker: Kafka's worker, herder and three stores, wired as {@code connect-distributed} does, without its web server. */
public final class RunningWorker {
    private static final Logger LOG = LoggerFactory.getLogger(RunningWorker.class);

    private final WorkerSetup setup;
    private final PluginDirectory plugins;
    private final Admin admin;
    private final DistributedConfig config;
    private final SharedTopicAdmin topicAdmin;
    private final Worker worker;
    private final KafkaConfigBackingStore configs;
    private final SupervisedHerder herder;
    private final Herder restHerder;

    /** Starts the herder's thread and returns. {@code onFailure} is called on that thread if it ends with an error. */
    RunningWorker(WorkerSetup setup, Map<String, String> workerConfig, PluginDirectory directory, Admin admin, List<WorkerExtension> extensions,
                  Consumer<Throwable> onFailure) {
        this.setup = setup;
        this.plugins = directory;
        this.admin = admin;
        Plugins loaded = directory.plugins();
        Deque<Runnable> undo = new ArrayDeque<>();
        try (LoaderSwap swap = loaded.withClassLoader(loaded.delegatingLoader())) {
            config = new DistributedConfig(workerConfig);
            var policy = loaded.newPlugin(config.getString(WorkerConfig.CONNECTOR_CLIENT_POLICY_CLASS_CONFIG), config,
                ConnectorClientConfigOverridePolicy.class);
            String clientId = ConnectUtils.clientIdBase(config);
            Map<String, Object> adminConfig = new HashMap<>(config.originals());
            ConnectUtils.addMetricsContextProperties(adminConfig, config, config.kafkaClusterId());
            adminConfig.put("client.id", clientId + "shared-admin");
            topicAdmin = new SharedTopicAdmin(adminConfig);
            undo.push(() -> topicAdmin.close(Duration.ZERO));

            Converter keys = loaded.newInternalConverter(true, JsonConverter.class.getName(), Map.of("schemas.enable", "false"));
            var offsets = new KafkaOffsetBackingStore(topicAdmin, () -> clientId, keys);
            offsets.configure(config);
            undo.push(offsets::stop);
            worker = new Worker(setup.workerId(), Time.SYSTEM, loaded, config, offsets, policy);
            undo.push(worker::stop);
            WorkerConfigTransformer transformer = worker.configTransformer();
            for (WorkerExtension extension : extensions) {
                transformer = extension.configTransformer(worker, transformer);
            }
            var statuses = new KafkaStatusBackingStore(Time.SYSTEM, worker.getInternalValueConverter(), topicAdmin, clientId);
            statuses.configure(config);
            configs = new KafkaConfigBackingStore(worker.getInternalValueConverter(), config, transformer, topicAdmin, clientId);
            ConfigBackingStore store = configs;
            for (WorkerExtension extension : extensions) {
                store = extension.configStore(store);
            }
            herder = new SupervisedHerder(config, worker, statuses, store, setup, policy, onFailure);
            undo.push(herder::stopServices);
            Herder wrapped = herder;
            for (WorkerExtension extension : extensions) {
                wrapped = extension.herder(wrapped);
            }
            restHerder = wrapped;
            extensions.forEach(extension -> extension.starting(this));
            herder.start();
            undo.clear();
        } finally {
            undo.forEach(step -> quietly("partly started worker", step));
        }
    }

    public WorkerSetup setup() {
        return setup;
    }

    public DistributedConfig config() {
        return config;
    }

    /** The herder as the REST API sees it, wrapped by the extensions. */
    public Herder herder() {
        return restHerder;
    }

    public Worker worker() {
        return worker;
    }

    /** A connector's config as it is stored, with its secrets and unresolved placeholders; empty if there is no such connector. */
    public Map<String, String> storedConfig(String connector) {
        Map<String, String> stored = configs.snapshot().rawConnectorConfig(connector);
        return stored == null ? Map.of() : stored;
    }

    /** An admin client with the worker's own login. Do not close it. */
    public Admin admin() {
        return admin;
    }

    /** Whether this worker led its group after the last rebalance. */
    public boolean isLeader() {
        return herder.leads();
    }

    /** Whether the worker has read the internal topics and joined its group. */
    boolean isReady() {
        return herder.isReady();
    }

    /** Stops connectors and tasks and leaves the group. Without a broker that would never end, so it is cut short then, or after {@code grace}. */
    void stop(Duration grace, BooleanSupplier brokerIsGone) {
        List<OffsetBackingStore> stores = ConnectorOffsetStores.of(worker);
        WorkerThreads.stop(plugins, grace, brokerIsGone, herder::stop, () -> topicAdmin.close(Duration.ZERO), () -> {
            herder.stopEachService();
            for (OffsetBackingStore store : stores) {
                Thread.interrupted();
                quietly("connector's offset store", store::stop);
            }
        });
    }

    static void quietly(String what, Runnable stop) {
        try {
            stop.run();
        } catch (RuntimeException e) {
            LOG.debug("Stopping the {} failed", what, e);
        }
    }
}
