package org.milena.web.health;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Fails a deployment that has none of the broker's beans.
 *
 * <p>Payara 6.2025.9 holds a deployment's first class loader only weakly. If the garbage collector takes it, Payara reads no annotations, validates
 * nothing, and reports success. That is why {@code web.xml} declares this listener.
 */
public class DeploymentCheck implements ServletContextListener {

    @Override
    public void contextInitialized(ServletContextEvent event) {
        try {
            InitialContext.doLookup("java:app/milena-ejb-broker/Configuration");
        } catch (NamingException e) {
            throw new IllegalStateException("Milena does not start: the application server has skipped its beans. Deploy milena.ear again.", e);
        }
    }
}
