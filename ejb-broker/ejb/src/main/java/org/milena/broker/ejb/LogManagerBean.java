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
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import org.milena.broker.Broker;
import org.milena.broker.api.LogManagement;

/**
 * The logs: opens them, with recovery after an unclean stop; beside the metadata database, where the server starts beans in parallel, and that
 * doesn't have to say first {@linkplain BrokerOpener which broker this is}.
 */
@Startup
@Singleton(name = "LogManager")
@DependsOn("Configuration")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class LogManagerBean implements LogManagement {

    @Inject
    Parts parts;

    @Resource
    ManagedThreadFactory threads;

    @Resource
    TransactionSynchronizationRegistry transactions;

    private BrokerOpener opening;

    @PostConstruct
    void start() {
        FirstThread.run(threads);
        opening = parts.put(BrokerOpener.class, new BrokerOpener(parts, threads, transactions));
        opening.openBeforeDatabase();
    }

    /** The listener has done it already, unless the start failed half-way. */
    @PreDestroy
    void stop() {
        opening.close();
    }

    @Override
    public List<Directory> directories() {
        return parts.get(Broker.class).report().directories();
    }
}
