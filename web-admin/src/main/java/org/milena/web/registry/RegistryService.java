package org.milena.web.registry;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.registry.Registry;
import org.milena.registry.rest.RegistryApi;

/** Holds this broker's schema registry. The registry has no threads or connections, so there is nothing to stop. */
@ApplicationScoped
public class RegistryService {

    @EJB
    private SchemaStorage storage;

    private Registry registry;
    private RegistryApi api;

    @PostConstruct
    void start() {
        registry = new Registry(storage);
        api = new RegistryApi(registry);
    }

    public Registry registry() {
        return registry;
    }

    public RegistryApi api() {
        return api;
    }
}
