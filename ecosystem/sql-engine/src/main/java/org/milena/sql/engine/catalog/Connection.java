package org.milena.sql.engine.catalog;

import java.io.Serializable;
import java.util.Map;
import java.util.Properties;
import org.milena.sql.engine.format.RegistryClient;

/**
 * The addresses and the login with which a query reaches the brokers and the schema registry.
 *
 * @param kafka                 the properties of Kafka's clients
 * @param registryUrl           null if there is no registry
 * @param registryAuthorization the value of the HTTP header {@code Authorization}, or null
 * @param registryTrust         further certificates to trust for HTTPS, in PEM, or null
 */
public record Connection(Map<String, String> kafka, String registryUrl, String registryAuthorization, String registryTrust) implements Serializable {

    private static final String RELOCATED = "org.apache.flink.kafka.shaded.";

    public Connection {
        kafka = Map.copyOf(kafka);
    }

    public Connection(Map<String, String> kafka, String registryUrl, String registryAuthorization) {
        this(kafka, registryUrl, registryAuthorization, null);
    }

    /** Returns a new copy of the properties, for Kafka's own clients. */
    public Properties properties() {
        Properties properties = new Properties();
        properties.putAll(kafka);
        return properties;
    }

    /** Returns a new copy of the properties, for the clients in Flink's connector, whose classes are in another package. */
    public Properties relocatedProperties() {
        Properties properties = properties();
        properties.replaceAll((key, value) -> (key.equals("sasl.jaas.config") || key.toString().endsWith(".class"))
                && value.toString().strip().startsWith("org.apache.kafka.") ? RELOCATED + value.toString().strip() : value);
        return properties;
    }

    RegistryClient registry() {
        return new RegistryClient(registryUrl, registryAuthorization, registryTrust);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "Connection[" + kafka.get("bootstrap.servers") + "]";
    }
}
