package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.lang.System.Logger.Level;
import org.milena.broker.Broker;
import org.milena.broker.access.AccessStore;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.Metadata;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.metadata.MetadataStore;
import org.milena.persistence.Database;

/** Opens the metadata database, and closes it, with its file lock, last of all. */
@Startup
@Singleton(name = "Metadata")
@DependsOn("Configuration")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class MetadataBean implements Metadata {

    private static final System.Logger LOG = System.getLogger(MetadataBean.class.getName());

    /** As the log directories', which are often on the same disk. */
    private static final long CLOSE_MS = 30_000;

    @Inject
    Parts parts;

    @Resource
    ManagedThreadFactory threads;

    private Database database;

    @PostConstruct
    void start() {
        StartPhase.run(parts, "metadata", () -> {
            database = Database.open(parts.get(Settings.class).database());
            Settings settings = parts.get(Settings.class);
            if (!settings.database().equals(settings.ownDatabase())) {
                UserMigration.copyIfNeeded(settings.ownDatabase(), settings.ownDatabaseFile(), database);
            }
            parts.put(MetadataStore.class, new DatabaseMetadataStore(database));
            parts.put(MemberStore.class, new DatabaseMemberStore(database));
            parts.put(AccessStore.class, new DatabaseAccessStore(database));
        }, this::stop);
        DatabaseCheck check = parts.put(DatabaseCheck.class, new DatabaseCheck(database.toString(), database.isShared(), database::ping));
        BrokerStatus.current().addReadiness(CheckNames.METADATA, check);
        LOG.log(Level.INFO, "Metadata in {0}", database);
    }

    @PreDestroy
    void stop() {
        BrokerStatus.current().removeChecks(CheckNames.METADATA);
        Database open = database;
        database = null;
        if (open != null) {
            close(open);
        }
    }

    /** A disk that hangs must not hold up the server's own end. */
    private void close(Database open) {
        Thread closing;
        try {
            closing = threads.newThread(open::close);
            closing.start();
        } catch (RuntimeException e) { // a server that stops may have no threads left
            open.close();
            return;
        }
        try {
            closing.join(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closing.isAlive()) {
            LOG.log(Level.WARNING, "The metadata database ({0}) did not close within {1} ms. Its disk may be unresponsive", open,
                    String.valueOf(CLOSE_MS));
        }
    }

    @Override
    public String clusterId() {
        return parts.get(Broker.class).report().clusterId();
    }

    @Override
    public String database() {
        return database.toString();
    }
}
