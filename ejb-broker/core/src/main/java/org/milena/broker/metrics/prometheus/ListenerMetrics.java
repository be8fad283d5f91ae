package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Arrays;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.group.listener.ListenerRegistry;

/** The listener methods that report to this coordinator. The last error is not exported, because it can quote a record. */
record ListenerMetrics(ListenerRegistry registry) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        registry.all().forEach((group, listeners) -> listeners.forEach(listener -> collect(group, listener, out)));
        return out.build();
    }

    private static void collect(String group, GroupListener listener, Snapshots out) {
        String[] withState = {"group", group, "application", listener.application(), "server", listener.server(), "listener", listener.name(),
            "state", listener.state()};
        String[] labels = Arrays.copyOf(withState, withState.length - 2);
        out.gauge("milena_group_listener_state", "1 for the current state of the listener", 1, withState);
        out.counter("milena_group_listener_processed_records", "Records that the listener has processed", listener.processedRecords(), labels);
        out.counter("milena_group_listener_failed_deliveries", "Deliveries to the listener that failed", listener.failedDeliveries(), labels);
        out.counter("milena_group_listener_dead_letters", "Records that the listener has dead-lettered", listener.deadLetters(), labels);
        out.counter("milena_group_listener_processing_seconds", "Time that the listener has spent processing records",
                listener.processingTime().toMillis() / 1000.0, labels);
    }
}
