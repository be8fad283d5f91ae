package org.milena.broker.ejb;

import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.broker.api.Configuration.Setting;

/**
 * Determines the name that identifies this application server in XA transactions. Milena's JCA connector uses the same name for its transactions
 * with the broker in the same server.
 */
final class ServerName {

    private ServerName() {
    }

    /**
     * @param registry the application server's registry, through which its transaction manager is found
     * @return the name, or null if the server has none
     */
    static String of(Settings settings, TransactionSynchronizationRegistry registry) {
        return settings.find("milena.connector.server.name").map(Setting::value).or(() -> nodeIdentifier(registry))
                .or(() -> Stream.of("jboss.tx.node.id", "jboss.node.name", "com.sun.aas.instanceName").map(System::getProperty)
                        .filter(name -> name != null).findFirst()).orElse(null);
    }

    /** Returns WildFly's node identifier. Uses reflection, because WildFly's classes are not available at compile time. */
    private static Optional<String> nodeIdentifier(TransactionSynchronizationRegistry registry) {
        try {
            Object environment = registry.getClass().getClassLoader().loadClass("com.arjuna.ats.arjuna.common.arjPropertyManager")
                    .getMethod("getCoreEnvironmentBean").invoke(null);
            return Optional.ofNullable((String) environment.getClass().getMethod("getNodeIdentifier").invoke(environment));
        } catch (ReflectiveOperationException | RuntimeException notWildFly) {
            return Optional.empty();
        }
    }
}
