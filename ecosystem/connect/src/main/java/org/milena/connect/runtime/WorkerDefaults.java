package org.milena.connect.runtime;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.json.JsonConverter;

/** Builds a worker's config: Milena's defaults, the cluster's client properties, the operator's overrides, then the extensions' changes. */
public final class WorkerDefaults {
    /** The workers' group, and the prefix of their topics and transactional ids. The broker reserves it for Connect. */
    public static final String GROUP_ID = "_milena-connect";
    public static final String CONFIG_TOPIC = GROUP_ID + "-configs";
    public static final String OFFSETS_TOPIC = GROUP_ID + "-offsets";
    public static final String STATUS_TOPIC = GROUP_ID + "-status";

    private static final Map<String, String> DEFAULTS = Map.ofEntries(
        Map.entry("group.id", GROUP_ID),
        Map.entry("config.storage.topic", CONFIG_TOPIC),
        Map.entry("offset.storage.topic", OFFSETS_TOPIC),
        Map.entry("status.storage.topic", STATUS_TOPIC),
        Map.entry("offset.storage.partitions", "5"),
        Map.entry("status.storage.partitions", "1"),
        Map.entry("key.converter", JsonConverter.class.getName()),
        Map.entry("value.converter", JsonConverter.class.getName()),
        Map.entry("exactly.once.source.support", "enabled"),
        Map.entry("offset.flush.interval.ms", "10000"),
        // Kafka's default leaves the tasks of a dead worker unassigned for five minutes.
        Map.entry("scheduled.rebalance.max.delay.ms", "10000"),
        // The other modes read every class that the deployment sees, which includes the server's.
        Map.entry("plugin.discovery", "service_load"));

    private WorkerDefaults() {
    }

    static Map<String, String> workerConfig(WorkerSetup setup, List<WorkerExtension> extensions) {
        Map<String, String> config = new HashMap<>(DEFAULTS);
        for (String store : List.of("config", "offset", "status")) {
            config.put(store + ".storage.replication.factor", String.valueOf(setup.cluster().replicationFactor()));
        }
        // Not under producer. and consumer.: connectors must never get the worker's login.
        config.putAll(setup.cluster().properties());
        config.putAll(setup.overrides());
        config.merge("producer.interceptor.classes", PendingWrites.class.getName(), (operators, own) -> operators + "," + own);
        extensions.forEach(extension -> extension.configure(config));
        return config;
    }
}
