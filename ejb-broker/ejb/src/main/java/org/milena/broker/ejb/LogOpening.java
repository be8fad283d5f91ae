package org.milena.broker.ejb;

import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.time.BrokerClock;

/**
 * Makes the broker and opens its logs. Where the metadata database can be shared, that happens after the database is open, as it says which broker
 * this is; else beside it.
 */
final class LogOpening {

    private static final System.Logger LOG = System.getLogger(LogOpening.class.getName());

    private final Parts parts;
    private final ThreadFactory threads;
    private final TransactionSynchronizationRegistry transactions;
    private FixedContextThreadFactory brokerThreads;
    private Broker broker;

    /** @param transactions of the server */
    LogOpening(Parts parts, ThreadFactory threads, TransactionSynchronizationRegistry transactions) {
        this.parts = parts;
        this.threads = threads;
        this.transactions = transactions;
    }

    /** Whether this server may have others beside it, and learns from the database which broker it is. */
    static boolean needsDatabase(Settings settings) {
        return settings.databaseMayBeShared();
    }

    /** The first of two calls, as soon as there are settings. */
    void begin() {
        if (!needsDatabase(parts.get(Settings.class))) {
            open(() -> { });
        }
    }

    /** The second, when the metadata database is open. */
    Broker complete() {
        if (broker == null) {
            open(this::identify);
        }
        return broker;
    }

    private void open(Runnable first) {
        StartPhase.run(parts, "logs", () -> {
            first.run();
            brokerThreads = new FixedContextThreadFactory(threads);
            broker = parts.put(Broker.class, new Broker(new BrokerEnvironment(parts.get(BrokerConfig.class),
                    new JvmPlatform(brokerThreads, BrokerClock.SYSTEM, new NioDisk()), () -> parts.get(MetadataStore.class), this::members,
                    needsDatabase(parts.get(Settings.class)) ? ServerName.of(parts.get(Settings.class), transactions) : null)));
            broker.openLogs();
        }, this::close);
    }

    /** Empty for a standalone broker. */
    private Optional<MemberStore> members() {
        return Optional.of(parts.get(MemberStore.class)).filter(MemberStore::shared);
    }

    /** Changes nothing where this server can't be a broker of the database's cluster. */
    private void identify() {
        Settings settings = parts.get(Settings.class);
        NodeIds ids = ids(settings);
        int id = ids.choose(settings.nodeId());
        ids.refuseTwin(id, LogOpening::pause);
        parts.put(BrokerConfig.class, settings.brokerConfig(id));
        LOG.log(Level.INFO, "This server is broker {0}", String.valueOf(id));
    }

    private NodeIds ids(Settings settings) {
        return new NodeIds(parts.get(MetadataStore.class), parts.get(MemberStore.class), settings.database().toString(), settings.dataDirectory(),
                parts.get(BrokerConfig.class).logDirs());
    }

    /**
     * Call it before the broker leads.
     *
     * @throws org.apache.kafka.common.config.ConfigException the database can't be shared, and is another broker's
     */
    void refuseSecondBroker() {
        Settings settings = parts.get(Settings.class);
        if (settings.nodeId().isPresent() && !parts.get(MemberStore.class).shared()) {
            ids(settings).refuseSecond(parts.get(BrokerConfig.class).nodeId(), parts.get(MetadataStore.class).load());
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(NodeIds.PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** May be called when nothing was opened, and twice. */
    void close() {
        try {
            if (broker != null) {
                broker.close();
            }
        } finally {
            if (brokerThreads != null) {
                brokerThreads.close();
            }
        }
    }
}
