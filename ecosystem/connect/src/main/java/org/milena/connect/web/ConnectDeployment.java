package org.milena.connect.web;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.util.EnumSet;
import java.util.Objects;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.BrokerListener;
import org.milena.service.SaslProviders;
import org.milena.service.ServiceDeployment;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.service.WebAddress;

/** Starts Connect when the WAR is deployed and stops it at undeployment. The deployment never waits for a broker. */
@WebListener
public final class ConnectDeployment implements ServletContextListener, BrokerListener {
    /** Static because JAX-RS creates its {@link ConnectApplication} without access to the servlet context. */
    private static volatile ConnectService service;

    private SaslProviders saslProviders;
    private volatile WorkerSupervisor supervisor;

    static ConnectService service() {
        return Objects.requireNonNull(service, "Connect has not started; see the earlier error");
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ServletContext context = event.getServletContext();
        String contextPath = context.getContextPath();
        ServiceSettings settings = ServiceSettings.ofThisServer(ServiceKind.CONNECT);
        ServiceOperations operations = ServiceDeployment.open(context, settings, this);
        service = new ConnectService(settings, operations, () -> WebAddress.advertised(settings, contextPath), Extensions.of(settings, operations));
        context.addFilter("login", service.filter()).addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
        saslProviders = SaslProviders.install(ServiceKind.CONNECT);
        supervisor = service.supervisor();
        supervisor.start();
    }

    @Override
    public void brokerStopping() {
        supervisor.suspend();
    }

    @Override
    public void brokerRestarted() {
        supervisor.resume();
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        ConnectService stopping = service;
        service = null;
        try (SaslProviders providers = saslProviders) {
            if (stopping != null) {
                stopping.close();
            }
        } finally {
            JvmTraces.remove();
        }
    }
}
