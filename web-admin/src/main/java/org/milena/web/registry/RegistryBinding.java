package org.milena.web.registry;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.lang.System.Logger.Level;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.milena.registry.rest.LocalApi;

/** Binds the schema registry in JNDI for the connectors of this server, as the broker binds itself (decision 6). */
@WebListener
public class RegistryBinding implements ServletContextListener {

    private static final String NAME = "java:global/milena/registry";
    private static final System.Logger LOG = System.getLogger(RegistryBinding.class.getName());

    @Inject
    private RegistryService service;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        try {
            new InitialContext().rebind(NAME, new LocalApi(service.api()));
        } catch (NamingException e) {
            LOG.log(Level.WARNING, "The schema registry cannot be bound to {0}, so beans must set schemaRegistryUrl: {1}", NAME, e.toString());
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        try {
            new InitialContext().unbind(NAME);
        } catch (NamingException e) {
            LOG.log(Level.DEBUG, "{0} was not unbound; WildFly removes a deployment''s bindings itself: {1}", NAME, e.toString());
        }
    }
}
