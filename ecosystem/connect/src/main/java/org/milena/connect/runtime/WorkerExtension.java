package org.milena.connect.runtime;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;
import org.apache.kafka.connect.storage.ConfigBackingStore;

/** Adds a feature to the worker and its REST API. One instance serves all the workers that a deployment starts, one after the other. */
public interface WorkerExtension extends AutoCloseable {
    /** Changes the worker's config before each start. The defaults and the operator's overrides are in it already. */
    default void configure(Map<String, String> workerConfig) {
    }

    /** Wraps the transformer that turns a stored connector or task config into the one that runs. */
    default WorkerConfigTransformer configTransformer(Worker worker, WorkerConfigTransformer transformer) {
        return transformer;
    }

    /** Wraps the config store that the herder reads and writes. */
    default ConfigBackingStore configStore(ConfigBackingStore store) {
        return store;
    }

    /** Called when the worker is assembled, before its herder starts. */
    default void starting(RunningWorker worker) {
    }

    /** Wraps the herder that the REST API calls. */
    default Herder herder(Herder herder) {
        return herder;
    }

    /** JAX-RS resources and providers. Called once, before a worker runs. */
    default Set<Object> restSingletons(WorkerSupervisor supervisor) {
        return Set.of();
    }

    /** Called at undeployment, after the worker has stopped. */
    @Override
    default void close() {
    }
}
