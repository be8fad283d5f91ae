package org.milena.web.registry;

import jakarta.ejb.EJB;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import org.milena.broker.api.registry.SchemaValidatorSlot;
import org.milena.registry.RegistryValidator;

/** Connects the schema registry to the broker's schema validation on deployment, without waiting for the first HTTP request. */
@WebListener
public class ValidatorInstallation implements ServletContextListener {

    @EJB
    private SchemaValidatorSlot slot;

    @Inject
    private RegistryService service;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        slot.install(new RegistryValidator(service.registry()));
    }
}
