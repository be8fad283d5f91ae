package org.milena.sql.web;

import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadFactory;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.apache.kafka.common.config.ConfigException;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.LoginFilter;
import org.milena.service.RecordMethods;
import org.milena.service.SaslProviders;
import org.milena.service.ServiceDeployment;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.service.ServiceStatus;
import org.milena.service.WebAddress;
import org.milena.sql.SqlService;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.process.EngineCommand;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.rest.Request;
import org.milena.sql.rest.Response;

/**
 * Starts and stops the service with the WAR. An invalid setting does not fail the deployment, which at boot could take the broker's with it: the
 * service reports it in the log, on the overview and in every response. On a server without a broker it does fail, so that a
 * container exits.
 */
public final class SqlDeployment implements ServletContextListener {

    private static final Logger LOG = System.getLogger(SqlDeployment.class.getName());

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final CurrentService service = new CurrentService();
    private volatile ServiceOperations operations;
    private volatile String failure = "The SQL service is starting.";

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ServletContext war = event.getServletContext();
        war.addFilter("login", new LoginFilter(this::operations, HealthServlet::isHealthCheck)).addMappingForUrlPatterns(null, false, "/*");
        war.addServlet("sql", new SqlServlet(this::handle)).addMapping("/api/v1/*");
        war.addServlet("health", new HealthServlet(this::status)).addMapping(HealthServlet.PATH);
        try {
            start(war);
        } catch (ConfigException | NamingException e) {
            failure = "The SQL service is not running: " + e.getMessage() + ". Correct this and redeploy milena-sql.war.";
            LOG.log(Level.ERROR, failure);
            if (ServiceDeployment.isServerWithoutBroker()) {
                throw new IllegalStateException(failure, e);
            }
        }
    }

    private void start(ServletContext war) throws NamingException {
        resources.push(RecordMethods::release);
        own(SaslProviders.install(ServiceKind.SQL));
        ServiceSettings source = ServiceSettings.ofThisServer(ServiceKind.SQL);
        operations = own(ServiceDeployment.open(war, source, service));
        URI url = WebAddress.advertised(source, war.getContextPath());
        operations.register(url, this::status);
        SqlSettings settings = new SqlSettings(source);
        source.warnAboutUnknown();
        EngineJars jars = own(new EngineJars(war, settings.workDirectory().resolve("engine")));
        ThreadFactory threads = InitialContext.doLookup("java:comp/DefaultManagedThreadFactory");
        own(service).start(() -> new SqlService(settings, operations, new EngineCommand(settings, jars), url, threads));
        failure = "The SQL service is waiting for the broker to be deployed again.";
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    private ServiceOperations operations() {
        if (operations == null) {
            throw new BrokerUnavailableException(failure);
        }
        return operations;
    }

    private Response handle(Request request) {
        SqlService running = service.get();
        return running == null ? Response.problem(new SqlException(ErrorCode.UNAVAILABLE, failure)) : running.handle(request);
    }

    private ServiceStatus status() {
        SqlService running = service.get();
        ServiceStatus.State otherwise = service.isStarted() ? ServiceStatus.State.WAITING : ServiceStatus.State.FAILED;
        return running == null ? ServiceStatus.of(otherwise, failure) : running.status();
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "A part of the SQL service did not stop cleanly. The rest is stopped all the same.", e);
            }
        }
    }
}
