package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import org.milena.broker.Broker;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.Monitoring;

/** Exposes the broker's monitoring data to components in the same application server. */
@Startup
@Singleton(name = "Monitoring")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class MonitoringBean implements Monitoring {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private Monitoring monitoring;

    @PostConstruct
    void start() {
        monitoring = parts.get(Broker.class).monitoring();
    }

    @Override
    public long changes() {
        return monitoring.changes();
    }

    @Override
    public Traffic traffic() {
        return monitoring.traffic();
    }

    @Override
    public Totals totals() {
        return monitoring.totals();
    }

    @Override
    public List<String> singleCopies() {
        return monitoring.singleCopies();
    }

    @Override
    public List<Integer> underusedBrokers() {
        return monitoring.underusedBrokers();
    }

    @Override
    public BackupReport backup() {
        return monitoring.backup();
    }

    @Override
    public List<Certificate> certificates() {
        return monitoring.certificates();
    }

    @Override
    public List<RequestTimes> requests() {
        return monitoring.requests();
    }

    @Override
    public Clients clients() {
        return monitoring.clients();
    }

    @Override
    public Machine machine() {
        return monitoring.machine();
    }
}
