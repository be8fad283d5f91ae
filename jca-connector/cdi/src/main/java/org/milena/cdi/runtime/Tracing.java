package org.milena.cdi.runtime;

import jakarta.enterprise.inject.spi.BeanManager;
import java.util.List;
import java.util.function.Supplier;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.connector.spi.Incoming;

/** Wraps sends and deliveries in spans. The defaults do nothing, and need no class of OpenTelemetry. */
interface Tracing {

    Tracing NONE = new Tracing() { };

    /** Traces only if the server has MicroProfile Telemetry, and the application has enabled it. */
    static Tracing of(BeanManager beans) {
        try {
            Class.forName("io.opentelemetry.api.OpenTelemetry", false, Tracing.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return NONE;
        }
        return OpenTelemetryTracing.find(beans);
    }

    default List<RecordPosition> send(Sends sends, List<? extends OutgoingRecord<?>> records, Sends.Append append) {
        return sends.send(records, append);
    }

    /** @param delivery returns its failure, or null */
    default void process(ListenerMethod method, String group, List<Incoming> records, Supplier<Throwable> delivery) {
        delivery.get();
    }
}
