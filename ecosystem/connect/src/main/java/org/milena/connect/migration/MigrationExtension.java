package org.milena.connect.migration;

import java.util.Set;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.ServiceOperations;

/** Adds the routes of migrations to the worker's REST API, and keeps their connectors from writing to the source. */
public final class MigrationExtension implements WorkerExtension {

    private final ServiceOperations operations;
    private final Verifiers verifiers = new Verifiers();
    private final SchemaImports imports = new SchemaImports(System::nanoTime);

    public MigrationExtension(ServiceOperations operations) {
        this.operations = operations;
    }

    @Override
    public WorkerConfigTransformer configTransformer(Worker worker, WorkerConfigTransformer transformer) {
        return new ReadOnlySourceTransformer(worker, transformer);
    }

    @Override
    public Set<Object> restSingletons(WorkerSupervisor supervisor) {
        return Set.of(new MigrationResource(supervisor, operations, verifiers, imports));
    }

    @Override
    public void close() {
        verifiers.close();
        imports.close();
    }
}
