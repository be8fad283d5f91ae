package org.milena.broker.config;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;

/**
 * The broker's configuration under the dynamic values of the newest metadata image. Whoever reads a value here each time it
 * is used acts on a change without a restart. Register it as the cache's first listener: those after it see the new values.
 */
public final class CurrentBrokerConfig implements Supplier<BrokerConfig>, MetadataCache.Listener {

    /** Checks what only the running broker can, such as whether a file is usable. May block on the disk. */
    @FunctionalInterface
    public interface Validator {

        /**
         * @param keys those that the request names
         * @throws org.apache.kafka.common.config.ConfigException to refuse the change
         */
        void validate(BrokerConfig proposed, Collection<String> keys);
    }

    private final List<Validator> validators = new CopyOnWriteArrayList<>();
    private volatile BrokerConfig current;

    public CurrentBrokerConfig(BrokerConfig statics) {
        current = statics;
    }

    @Override
    public BrokerConfig get() {
        return current;
    }

    public void addValidator(Validator validator) {
        validators.add(validator);
    }

    List<Validator> validators() {
        return validators;
    }

    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        if (!before.brokerConfigs().equals(after.brokerConfigs())) {
            current = current.with(after);
        }
    }
}
