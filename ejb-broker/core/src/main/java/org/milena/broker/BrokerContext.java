package org.milena.broker;

import java.util.List;
import java.util.concurrent.ExecutorService;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.Endpoint;
import org.milena.broker.handler.produce.schema.InstalledValidator;
import org.milena.broker.handler.produce.schema.SchemaValidation;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.platform.Resources;
import org.milena.broker.platform.Threads;
import org.milena.broker.replication.DeletionGate;
import org.milena.broker.time.ClusterClock;

/**
 * What all stages of a broker share.
 *
 * @param config    includes the dynamic configs
 * @param resources receives everything that a stage starts, as soon as it is started
 */
record BrokerContext(BrokerEnvironment environment, CurrentBrokerConfig config, MetadataCache metadata, BrokerMetrics metrics, Pulse pulse,
                     Resources resources, InstalledValidator schemaValidator, ClusterClock clock, DeletionGate deletionGate) {

    static BrokerContext of(BrokerEnvironment environment) {
        CurrentBrokerConfig config = new CurrentBrokerConfig(environment.config());
        MetadataCache metadata = new MetadataCache(MetadataImages.empty(""));
        metadata.addFollower(config);
        BrokerMetrics metrics = new BrokerMetrics(() -> config.get().intValue("milena.metrics.partitions"));
        return new BrokerContext(environment, config, metadata, metrics, new Pulse(environment.clock()), new Resources(),
                new InstalledValidator(), new ClusterClock(environment.clock()), new DeletionGate(config, metadata::image, environment.clock()));
    }

    int nodeId() {
        return config.get().nodeId();
    }

    Threads threads() {
        return environment.platform().threads();
    }

    /** A pool that is stopped with the broker. */
    ExecutorService pool(String name, int size) {
        return resources.add(name, threads().pool(name, size));
    }

    /** Creates the schema validation of produce requests. Its pools start no thread until a topic uses it. */
    SchemaValidation newSchemaValidation() {
        int workers = Math.max(2, Math.min(8, Runtime.getRuntime().availableProcessors() / 2));
        return new SchemaValidation(metadata::newest, schemaValidator, pool("schema-catch-up", 1), pool("schema-validation", workers), clock());
    }

    /** Notifies a listener of the current metadata image, and of every later one. */
    void observe(MetadataCache.Listener listener) {
        metadata.addListener(listener);
        listener.changed(MetadataImages.empty(""), metadata.image());
    }

    /**
     * This broker as it is advertised to clients.
     *
     * @param ports the bound port of each listener, which replaces port 0; empty before the listeners are bound
     */
    BrokerImage advertised(List<Integer> ports) {
        BrokerConfig now = config.get();
        List<String> listeners = now.listeners().stream().map(Endpoint::name).toList();
        List<Address> addresses = now.advertisedListeners().stream().map(endpoint -> new Address(endpoint.name(), endpoint.host(),
                endpoint.port() == 0 && !ports.isEmpty() ? ports.get(listeners.indexOf(endpoint.name())) : endpoint.port())).toList();
        return new BrokerImage(now.nodeId(), addresses, now.text("broker.rack"), 0);
    }
}
