package org.milena.service;

import jakarta.servlet.ServletContext;
import java.lang.System.Logger.Level;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.Build;
import org.milena.common.config.services.ServiceKeys;

/** Connects a service's WAR to its application server. */
public final class ServiceDeployment {

    private static final System.Logger LOG = System.getLogger(ServiceDeployment.class.getName());

    private ServiceDeployment() {
    }

    /** Whether the server exists only for its services. The image's entry script declares that; an application server cannot know it. */
    public static boolean isServerWithoutBroker() {
        return Boolean.getBoolean("org.milena.service.withoutBroker");
    }

    /**
     * Enables {@link LocalTls}, and returns the operations that {@link ServiceOperations#of} chooses. Call it while the WAR is initialized.
     *
     * @param listener is notified only by a broker in this application server, once the service has registered
     */
    public static ServiceOperations open(ServletContext war, ServiceSettings settings, BrokerListener listener) {
        LOG.log(Level.INFO, "Starting the service at {0}, version {1}", war.getContextPath(), Build.description());
        CertificateProbe probe = new CertificateProbe(war.getContextPath());
        war.addListener(probe);
        LocalTls.use(probe);
        boolean remote = settings.find(ServiceKeys.BOOTSTRAP_SERVERS).or(() -> settings.find(ServiceKeys.MILENA_URL)).isPresent();
        if (!remote && isServerWithoutBroker()) {
            throw new ConfigException("This server has no broker, so it needs " + settings.fullKey(ServiceKeys.MILENA_URL) + " or "
                    + settings.fullKey(ServiceKeys.BOOTSTRAP_SERVERS));
        }
        return remote ? ServiceOperations.of(settings) : new MilenaOperations(settings, LocalBroker.inJndi(settings).notifying(listener));
    }
}
