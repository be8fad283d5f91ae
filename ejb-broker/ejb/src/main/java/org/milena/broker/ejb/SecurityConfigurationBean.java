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
import java.util.Optional;
import org.milena.broker.Broker;
import org.milena.broker.SecurityReport;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.access.OidcSettings;
import org.milena.broker.api.access.SecurityConfiguration;

/** Gives the console the broker's {@link SecurityReport}. */
@Startup
@Singleton(name = "SecurityConfiguration")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SecurityConfigurationBean implements SecurityConfiguration {

    @Inject
    Parts parts;

    private SecurityConfiguration report;

    @PostConstruct
    void start() {
        report = new SecurityReport(parts.get(Broker.class));
    }

    @Override
    public Optional<OidcSettings> oidc() {
        return report.oidc();
    }

    @Override
    public List<Listener> listeners() {
        return report.listeners();
    }

    @Override
    public List<Monitoring.Source> connections() {
        return report.connections();
    }
}
