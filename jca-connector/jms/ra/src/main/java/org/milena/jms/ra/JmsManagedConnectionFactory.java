package org.milena.jms.ra;

import jakarta.resource.spi.ConnectionManager;
import java.util.Objects;
import org.milena.connector.ra.BranchFactory;
import org.milena.jms.message.ObjectFilter;

/** The properties of a pooled {@link jakarta.jms.ConnectionFactory}. */
public class JmsManagedConnectionFactory extends BranchFactory {

    private static final long serialVersionUID = 1L;

    private String clientId;
    private String allowedPackages;
    private String allowLocalTransactions;

    public JmsManagedConnectionFactory() {
    }

    @Override
    protected String defaultKafkaClientId() {
        return JmsResourceAdapter.KAFKA_CLIENT_ID;
    }

    @Override
    protected Object newConnectionFactory(ConnectionManager pool) {
        filter();
        honoursSessionModes();
        return new PooledConnectionFactory(this, pool);
    }

    final ObjectFilter filter() {
        return JmsResourceAdapter.filter(allowedPackages, getResourceAdapter());
    }

    final boolean honoursSessionModes() {
        return flag("allowLocalTransactions", allowLocalTransactions, false);
    }

    public String getClientId() {
        return clientId;
    }

    /** The JMS client id, which all connections of the factory share. Kafka's client.id is kafkaClientId. */
    public void setClientId(String value) {
        clientId = stripped(value);
    }

    public String getAllowedPackages() {
        return allowedPackages;
    }

    public void setAllowedPackages(String value) {
        allowedPackages = stripped(value);
    }

    public String getAllowLocalTransactions() {
        return allowLocalTransactions;
    }

    /** Whether a session can be transacted or have CLIENT_ACKNOWLEDGE outside of a JTA transaction. */
    public void setAllowLocalTransactions(String value) {
        allowLocalTransactions = stripped(value);
    }

    @Override
    public boolean equals(Object other) {
        return super.equals(other) && other instanceof JmsManagedConnectionFactory that && Objects.equals(clientId, that.clientId)
                && Objects.equals(allowedPackages, that.allowedPackages) && Objects.equals(allowLocalTransactions, that.allowLocalTransactions);
    }

    @Override
    public int hashCode() {
        return Objects.hash(super.hashCode(), clientId);
    }
}
