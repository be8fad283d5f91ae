package org.milena.test.runtime;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.milena.broker.Broker;
import org.milena.broker.api.registry.SchemaUse;
import org.milena.broker.api.registry.SchemaValidator;
import org.milena.registry.Registry;
import org.milena.registry.RegistryValidator;
import org.milena.registry.rest.RegistryApi;

/** A broker's schema registry, created by the first HTTP request or validated record. Most tests never load its libraries. */
final class LazyRegistry implements SchemaValidator {

    private final Broker broker;
    private Parts parts;

    private record Parts(RegistryApi api, SchemaValidator validator) {
    }

    LazyRegistry(Broker broker) {
        this.broker = broker;
    }

    private synchronized Parts parts() {
        if (parts == null) {
            Registry registry = new Registry(broker.schemaStorage());
            parts = new Parts(new RegistryApi(registry), new RegistryValidator(registry));
        }
        return parts;
    }

    RegistryApi api() {
        return parts().api();
    }

    @Override
    public boolean isRegistered(int id, String subject) {
        return parts().validator().isRegistered(id, subject);
    }

    @Override
    public boolean exists(int id) {
        return parts().validator().exists(id);
    }

    @Override
    public void catchUp() {
        parts().validator().catchUp();
    }

    @Override
    public Optional<String> payloadProblem(int id, ByteBuffer payload) {
        return parts().validator().payloadProblem(id, payload);
    }

    @Override
    public Optional<String> subjectProblem(SchemaUse use, boolean mayBlock) {
        return parts().validator().subjectProblem(use, mayBlock);
    }

    @Override
    public Optional<String> payloadProblem(SchemaUse use, ByteBuffer payload) {
        return parts().validator().payloadProblem(use, payload);
    }
}
