package org.milena.connect.migration;

import java.util.Set;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.ServiceOperations;

/** Adds the routes of migrations to the worker's REST API. It has no thread and no state of its own. */
public final class MigrationExtension implements WorkerExtension {

    private final ServiceOperations operations;

    public MigrationExtension(ServiceOperations operations) {
        this.operations = operations;
    }

    @Override
    public Set<Object> restSingletons(WorkerSupervisor supervisor) {
        return Set.of(new MigrationResource(supervisor, operations));
    }
}
