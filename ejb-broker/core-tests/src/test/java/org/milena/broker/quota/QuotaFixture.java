package org.milena.broker.quota;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaOperations.Entity;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.testing.EmbeddedBroker;

/** Sets quotas for the tests of this package. */
final class QuotaFixture {

    static final Caller APPLICATION = new Caller("test", Caller.Origin.APPLICATION, null);

    private QuotaFixture() {
    }

    /** @param typesAndNames type, name, type, name; a null name is the default */
    static Entity entity(String... typesAndNames) {
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < typesAndNames.length; i += 2) {
            names.put(typesAndNames[i], typesAndNames[i + 1]);
        }
        return new Entity(names);
    }

    static void set(EmbeddedBroker broker, Entity entity, QuotaType type, double limit) {
        broker.broker().operations().quotas().alter(APPLICATION, entity, Map.of(type, limit), Set.of()).toCompletableFuture().join();
    }

    static void removeAll(EmbeddedBroker broker) {
        var quotas = broker.broker().operations().quotas();
        quotas.list(APPLICATION).toCompletableFuture().join()
                .forEach(quota -> quotas.alter(APPLICATION, quota.entity(), Map.of(), quota.limits().keySet()).toCompletableFuture().join());
    }
}
