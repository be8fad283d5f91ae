package org.milena.connect.migration;

import java.util.Map;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.WorkerConfigTransformer;

/**
 * Keeps a migration's connector and tasks from writing to the source, whatever their stored configs say. Those of releases 0.3 and 0.4 let the
 * consumer create topics there. It applies when a connector or task starts, so also before the leader could have changed a stored config.
 */
final class ReadOnlySourceTransformer extends WorkerConfigTransformer {

    private final WorkerConfigTransformer delegate;

    ReadOnlySourceTransformer(Worker worker, WorkerConfigTransformer delegate) {
        super(worker, Map.of());
        this.delegate = delegate;
    }

    @Override
    public Map<String, String> transform(String connector, Map<String, String> stored) {
        return stored == null ? null : Plan.withReadOnlySource(delegate.transform(connector, stored));
    }
}
