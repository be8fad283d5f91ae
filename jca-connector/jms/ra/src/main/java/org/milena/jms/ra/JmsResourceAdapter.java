package org.milena.jms.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger.Level;
import org.milena.common.Build;
import org.milena.connector.ra.BaseResourceAdapter;
import org.milena.jms.message.ObjectFilter;

/** The resource adapter of milena-jms.rar. Its properties are the defaults of its factories and beans. */
public class JmsResourceAdapter extends BaseResourceAdapter {

    static final String KAFKA_CLIENT_ID = "milena-jms";

    private static final long serialVersionUID = 1L;

    private String allowedPackages;

    public JmsResourceAdapter() {
        super("milena-jms-ra-");
    }

    @Override
    public void start(BootstrapContext context) {
        System.getLogger(JmsResourceAdapter.class.getName()).log(Level.INFO, "Starting Milena''s JMS adapter {0}", Build.description());
        super.start(context);
    }

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        if (spec instanceof JmsActivationSpec own) {
            try {
                PayaraBean.of(factory).ifPresent(own::complete);
            } catch (IllegalArgumentException e) {
                throw new InvalidPropertyException(e.getMessage(), e);
            }
        }
        super.endpointActivation(factory, spec);
    }

    @Override
    protected ManagedConnectionFactory unconfiguredFactory() {
        JmsManagedConnectionFactory factory = new JmsManagedConnectionFactory();
        factory.setResourceAdapter(this);
        return factory;
    }

    /** @param own the allowedPackages of a factory or bean, or null for those of its adapter */
    static ObjectFilter filter(String own, ResourceAdapter adapter) {
        return ObjectFilter.of(own == null && adapter instanceof JmsResourceAdapter defaults ? defaults.allowedPackages : own);
    }

    public String getAllowedPackages() {
        return allowedPackages;
    }

    public void setAllowedPackages(String value) {
        allowedPackages = stripped(value);
    }
}
