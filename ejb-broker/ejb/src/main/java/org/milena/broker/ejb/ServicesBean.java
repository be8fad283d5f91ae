package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.milena.broker.Broker;
import org.milena.broker.api.Configuration.Setting;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.service.Services;
import org.milena.broker.service.ServiceOperations;
import org.milena.common.config.services.ServiceKeys;

/** Offers the broker's {@link ServiceOperations} to the console, and binds them in JNDI for the services in this application server. */
@Startup
@Singleton(name = "Services")
@DependsOn("NetworkListener")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ServicesBean implements Services {

    @Inject
    Parts parts;

    private final InVmDoor door = new InVmDoor("java:global/milena/services", "milena-connect and milena-sql must be given the broker's URL");
    private ServiceOperations operations;
    private LocalServices local;

    @PostConstruct
    void start() {
        operations = parts.get(Broker.class).services();
        local = new LocalServices(new OwnClassLoader(operations));
        door.open(local);
    }

    /** The listeners are still open, so that the services can commit their work and leave their groups. */
    @PreDestroy
    void stop() {
        local.stop();
        door.close();
    }

    @Override
    public Optional<SSLContext> tls(String service, URI url) {
        return local.tls(service, url);
    }

    @Override
    public Optional<Registration> registration(String service) {
        return operations.registration(service);
    }

    @Override
    public Optional<String> configuredUrl(String service) {
        return parts.get(Settings.class).find("milena." + service + "." + ServiceKeys.URL).map(Setting::value).map(String::strip)
                .filter(url -> !url.isEmpty());
    }

    @Override
    public String authorization(Caller caller, String service) {
        return operations.authorization(caller, service);
    }

    @Override
    public Set<String> rights(Caller caller, String service) {
        return operations.rights(caller, service);
    }

    @Override
    public Map<String, Object> call(Caller caller, String service, String operation, Map<String, Object> arguments) {
        return operations.call(caller, service, operation, arguments);
    }

    /** Runs the operations with the broker's context class loader, so that neither JPA nor a thread that they start sees the service's. */
    private record OwnClassLoader(ServiceOperations operations) implements BiFunction<String, Map<String, Object>, Map<String, Object>> {

        @Override
        public Map<String, Object> apply(String name, Map<String, Object> arguments) {
            Thread thread = Thread.currentThread();
            ClassLoader callers = thread.getContextClassLoader();
            thread.setContextClassLoader(ServicesBean.class.getClassLoader());
            try {
                return operations.apply(name, arguments);
            } finally {
                thread.setContextClassLoader(callers);
            }
        }
    }
}
