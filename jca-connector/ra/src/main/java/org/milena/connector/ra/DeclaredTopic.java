package org.milena.connector.ra;

import jakarta.resource.Referenceable;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.naming.Reference;
import org.milena.client.TopicDefinition;
import org.milena.connector.MilenaTopic;

/**
 * A topic declared by the properties of an {@code @AdministeredObjectDefinition}. The application server first sets the properties and then calls
 * {@link #setResourceAdapter}, which creates the topic. WildFly makes that call at deployment, Payara at the first lookup.
 */
public class DeclaredTopic implements MilenaTopic, ResourceAdapterAssociation, Referenceable, Serializable {

    private static final long serialVersionUID = 1L;

    /** Matches the commas between config pairs. As in {@code kafka-configs --add-config}, a comma within brackets belongs to the value. */
    private static final String PAIR_SEPARATOR = ",(?![^\\[]*\\])";

    private transient ResourceAdapter adapter;
    private Reference reference;
    private String topic;
    private String partitions;
    private String replicationFactor;
    private String configs;
    private final ConnectionProperties connection = new ConnectionProperties();

    /** Creates an instance and sets its properties as an application server would. */
    static DeclaredTopic of(Map<String, String> properties) {
        DeclaredTopic declared = new DeclaredTopic();
        declared.setTopic(properties.get("topic"));
        declared.setPartitions(properties.get("partitions"));
        declared.setReplicationFactor(properties.get("replicationFactor"));
        declared.setConfigs(properties.get("configs"));
        declared.setBootstrapServers(properties.get("bootstrapServers"));
        declared.setClientConfigFile(properties.get("clientConfigFile"));
        return declared;
    }

    @Override
    public String name() {
        return topic;
    }

    /**
     * Creates the topic if it does not exist. If the broker is unreachable, creation is retried in the background.
     *
     * @throws ResourceException if the declaration is invalid or the broker rejects it
     */
    @Override
    public void setResourceAdapter(ResourceAdapter resourceAdapter) throws ResourceException {
        adapter = resourceAdapter;
        try {
            TopicDeclaration.declare((MilenaResourceAdapter) adapter, access(adapter), definition());
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(e.getMessage(), e);
        }
    }

    /**
     * Returns the broker address and credentials with which the topic is created.
     *
     * @param defaults the resource adapter, which supplies the connection properties that this declaration does not set; may be null
     */
    BrokerAccess access(Object defaults) {
        return connection.access(defaults).requireCredentials();
    }

    @Override
    public ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    /**
     * Parses the properties into the topic's name, partition count, replication factor and configs.
     *
     * @throws IllegalArgumentException if a property is invalid; the message names the property and its valid values
     */
    TopicDefinition definition() {
        if (topic == null) {
            throw new IllegalArgumentException("A declared topic needs the property topic, which is the name of the Kafka topic");
        }
        int partitionCount = partitions == null ? TopicDefinition.BROKER_DEFAULT : RecordActivationSpec.number("partitions", 1, partitions);
        int replicas = replicationFactor == null ? TopicDefinition.BROKER_DEFAULT
                : RecordActivationSpec.number("replicationFactor", 1, replicationFactor);
        return new TopicDefinition(topic, partitionCount, (short) Math.min(replicas, Short.MAX_VALUE), parseConfigs());
    }

    private Map<String, String> parseConfigs() {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : configs == null ? new String[0] : configs.split(PAIR_SEPARATOR)) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("configs of topic " + topic + " must be name=value pairs separated by commas, with brackets "
                        + "around a value that contains commas, as in retention.ms=604800000,cleanup.policy=[compact,delete]; not \"" + pair.strip()
                        + "\"");
            }
            String value = pair.substring(equals + 1).strip();
            pairs.put(pair.substring(0, equals).strip(),
                    value.startsWith("[") && value.endsWith("]") ? value.substring(1, value.length() - 1) : value);
        }
        return pairs;
    }

    @Override
    public void setReference(Reference jndiReference) {
        reference = jndiReference;
    }

    @Override
    public Reference getReference() {
        return reference;
    }

    /** Returns the text that appears in messages and JNDI listings. */
    @Override
    public String toString() {
        return "Topic " + topic;
    }

    // ---- Configuration properties. orBefore(value, fallback) returns the fallback for a blank value; null means that the property is not set.

    public String getTopic() {
        return topic;
    }

    public void setTopic(String value) {
        topic = RecordActivationSpec.orBefore(value, null);
    }

    public String getPartitions() {
        return partitions;
    }

    public void setPartitions(String value) {
        partitions = RecordActivationSpec.orBefore(value, null);
    }

    public String getReplicationFactor() {
        return replicationFactor;
    }

    public void setReplicationFactor(String value) {
        replicationFactor = RecordActivationSpec.orBefore(value, null);
    }

    public String getConfigs() {
        return configs;
    }

    public void setConfigs(String value) {
        configs = RecordActivationSpec.orBefore(value, null);
    }

    public String getBootstrapServers() {
        return connection.getBootstrapServers();
    }

    public void setBootstrapServers(String value) {
        connection.setBootstrapServers(value);
    }

    public String getClientConfigFile() {
        return connection.getClientConfigFile();
    }

    public void setClientConfigFile(String value) {
        connection.setClientConfigFile(value);
    }
}
