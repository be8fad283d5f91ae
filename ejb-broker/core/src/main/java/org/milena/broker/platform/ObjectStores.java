package org.milena.broker.platform;

import java.util.ServiceLoader;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.objects.BlockingStore;
import org.milena.broker.objects.DirectoryStore;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.PooledObjectStore;
import org.milena.broker.objects.S3StoreFactory;

/** Opens the store that {@code milena.remote.url} names. */
final class ObjectStores {

    private ObjectStores() {
    }

    static ObjectStore open(BrokerConfig config, Threads threads, Resources resources) {
        BlockingStore store = ObjectStoreKeys.directory(config).<BlockingStore>map(DirectoryStore::new).orElseGet(() -> s3(config));
        return resources.add(new PooledObjectStore(store, config.intValue(RemoteStorageKeys.COPY_THREADS),
                config.intValue(RemoteStorageKeys.READER_THREADS), threads::factory,
                resources.add("remote timeout", threads.scheduler("remote-timeout"))));
    }

    private static BlockingStore s3(BrokerConfig config) {
        return ServiceLoader.load(S3StoreFactory.class, S3StoreFactory.class.getClassLoader()).findFirst()
                .orElseThrow(() -> new ConfigException(ObjectStoreKeys.URL, config.text(ObjectStoreKeys.URL),
                        "Only milena.ear has the S3 client. Use a file: URL with this broker"))
                .open(ObjectStoreKeys.s3(config));
    }
}
