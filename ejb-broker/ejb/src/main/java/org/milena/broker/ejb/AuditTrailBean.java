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
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;

/** Exposes the audit trail, which records who changed what, to components in the same application server. */
@Startup
@Singleton(name = "AuditTrail")
@DependsOn("Users")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class AuditTrailBean implements AuditTrail {

    /** The objects that the beans share during startup, including the {@link Broker}. */
    @Inject
    Parts parts;

    private AuditTrail trail;

    @PostConstruct
    void start() {
        trail = parts.get(Broker.class).access().trail();
    }

    @Override
    public List<Entry> search(Caller caller, Query query) {
        return trail.search(caller, query);
    }

    @Override
    public List<Entry> latest(Caller caller, int count) {
        return trail.latest(caller, count);
    }
}
