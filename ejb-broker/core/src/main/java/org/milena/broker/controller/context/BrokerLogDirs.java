package org.milena.broker.controller.context;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.CordonedLogDirs;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * The log directories of all brokers, as the controller needs them for {@code cordoned.log.dirs}, and whether they have tiered storage. Each
 * broker stores its static configs in the metadata store before it registers. They are in no image, so they are read on demand, and again once a
 * broker has restarted. That read is one query for at most three rows per broker, whatever the number of topics. A standalone broker reads nothing.
 *
 * <p>Called on the serial executor; may block on the metadata store.
 */
public final class BrokerLogDirs {

    /** The resource type of the stored configs; the resource name is the broker id. */
    public static final String RESOURCE_TYPE = "node";
    public static final String LOG_DIRS = "log.dirs";

    private final AdminContext context;
    private final RegisteredBrokers registered;
    private Map<Integer, Long> readForIncarnations = Map.of();
    private Map<String, Map<String, String>> stored = Map.of();

    public BrokerLogDirs(AdminContext context, RegisteredBrokers registered) {
        this.context = context;
        this.registered = registered;
    }

    /** Empty if the broker has not stored them. */
    public List<Path> of(int broker) {
        if (isSelf(broker)) {
            return context.config().get().logDirs();
        }
        String value = stored(broker).get(LOG_DIRS);
        return value == null ? List.of() : Arrays.stream(value.split(",")).map(Path::of).toList();
    }

    /** The brokers whose log directories are all cordoned. They get no new replicas. */
    public Set<Integer> cordonedBrokers() {
        return Stream.concat(context.image().brokers().stream(), registered.all().stream()).map(BrokerImage::id).distinct()
                .filter(this::isCordoned).collect(Collectors.toSet());
    }

    /** The brokers that cannot read remote records. Those of release 0.4 do not say so, and count as able. */
    public Set<Integer> brokersWithoutTieredStorage() {
        List<Integer> older = registered.olderBrokers(Feature.RECONCILIATION);
        return registered.all().stream().map(BrokerImage::id).filter(broker -> !older.contains(broker) && !hasTieredStorage(broker))
                .collect(Collectors.toSet());
    }

    private boolean hasTieredStorage(int broker) {
        return isSelf(broker) ? context.config().get().flag(RemoteStorageKeys.SYSTEM_ENABLE)
                : stored(broker).containsKey(RemoteStorageKeys.SYSTEM_ENABLE);
    }

    private boolean isCordoned(int broker) {
        List<Path> directories = of(broker);
        String value = isSelf(broker) ? context.config().get().effective(CordonedLogDirs.KEY) : context.image().brokerConfigs()
                .getOrDefault(String.valueOf(broker), Map.of()).getOrDefault(CordonedLogDirs.KEY, stored(broker).get(CordonedLogDirs.KEY));
        return !directories.isEmpty() && CordonedLogDirs.among(directories, value).containsAll(directories);
    }

    private boolean isSelf(int broker) {
        return broker == context.config().get().nodeId();
    }

    private Map<String, String> stored(int broker) {
        Map<Integer, Long> incarnations = registered.all().stream().collect(Collectors.toMap(BrokerImage::id, BrokerImage::incarnation));
        if (!incarnations.equals(readForIncarnations)) {
            stored = context.store().loadConfigs(RESOURCE_TYPE);
            readForIncarnations = incarnations;
        }
        return stored.getOrDefault(String.valueOf(broker), Map.of());
    }
}
