package org.milena.web.registry;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.registry.Registry;

/** Holds this broker's schema registry. The registry has no threads or connections, so there is nothing to stop. */
@ApplicationScoped
public class RegistryService {

    @EJB
    private SchemaStorage storage;

    private Registry registry;

    @PostConstruct
    void start() {
        registry = new Registry(storage);
    }

    public Registry registry() {
        return registry;
    }
}
