package org.milena.broker.backup;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.NotControllerException;
import org.milena.broker.access.AccessStore;
import org.milena.broker.backup.format.Access;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Circumstances;
import org.milena.broker.backup.restore.RestoreImport;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.Restore;

/** The controller's access to the metadata database, for the backup. Thread-safe; nothing blocks. */
public final class BackupMetadata {

    private final MetadataStore store;
    private final MetadataCache cache;
    private final Executor serial;
    private final BooleanSupplier isController;
    private final Supplier<List<BrokerImage>> registered;
    private final AccessStore users;
    private final Supplier<BrokerConfig> config;
    /** The users and tokens as of this count of their changes. */
    private long userChanges = -1;
    private Access access;

    /**
     * @param serial     the controller's executor, on which all changes of the metadata are made
     * @param registered all brokers of the cluster; none for a standalone broker
     */
    public BackupMetadata(MetadataStore store, MetadataCache cache, Executor serial, BooleanSupplier isController,
                          Supplier<List<BrokerImage>> registered, AccessStore users, Supplier<BrokerConfig> config) {
        this.store = store;
        this.cache = cache;
        this.serial = serial;
        this.isController = isController;
        this.registered = registered;
        this.users = users;
        this.config = config;
    }

    boolean isController() {
        return isController.getAsBoolean();
    }

    MetadataImage image() {
        return cache.image();
    }

    BackupStatus status() {
        return BackupStatus.of(image());
    }

    /** Always writes, so it also proves that this broker is still the controller. Completes with the image, which is current then. */
    CompletableFuture<MetadataImage> write(UnaryOperator<BackupStatus> change) {
        return asController(image -> change.apply(BackupStatus.of(image)).write(store, image));
    }

    CompletableFuture<MetadataImage> writeIfChanged(UnaryOperator<BackupStatus> change) {
        return change.apply(status()).equals(status()) ? CompletableFuture.completedFuture(image()) : write(change);
    }

    CompletableFuture<MetadataImage> write(Restore restore) {
        return asController(image -> restore.write(store, image));
    }

    private CompletableFuture<MetadataImage> asController(UnaryOperator<MetadataImage> change) {
        return CompletableFuture.supplyAsync(() -> {
            if (!isController()) {
                throw new NotControllerException("This broker is no longer the controller");
            }
            cache.publish(change.apply(image()));
            return image();
        }, serial);
    }

    /** Blocks on the database. Only for a restored cluster. */
    long importToken() {
        return RestoreImport.token(store);
    }

    /** Blocks on the database. The users are those of now, a moment after the image. */
    synchronized Catalog catalog(MetadataImage image) {
        long changes = users.userChangeCount();
        access = changes == userChanges ? access.withSecrets(users.secrets("")) : Access.of(users);
        userChanges = changes;
        List<BrokerImage> brokers = registered.get();
        return Catalog.of(image, brokers.isEmpty() ? image.brokers() : brokers, access, Circumstances.of(config.get()));
    }
}
