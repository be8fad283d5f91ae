package org.milena.registry;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.store.RegistryState;

/** One caller's rights. A null subject stands for the whole registry. */
record Rights(SchemaStorage storage, Caller caller) {

    boolean allows(Right right, String subject) {
        return storage.allows(caller, right, subject);
    }

    void require(Right right, String subject) {
        storage.denial(caller, right, subject).ifPresent(reason -> {
            throw RegistryError.FORBIDDEN.exception("Access to " + (subject == null ? "the registry" : "subject '" + subject + "'") + " is denied: "
                    + reason);
        });
    }

    /** A version may also be read if a readable one refers to it, directly or indirectly: a consumer needs both to decode a record. */
    boolean mayRead(RegistryState state, SchemaVersion version) {
        Deque<SchemaVersion> candidates = new ArrayDeque<>(List.of(version));
        Set<SchemaVersion> seen = new HashSet<>();
        while (!candidates.isEmpty()) {
            SchemaVersion next = candidates.remove();
            if (allows(Right.READ, next.subject())) {
                return true;
            }
            state.referrers(next).stream().filter(seen::add).forEach(candidates::add);
        }
        return false;
    }
}
