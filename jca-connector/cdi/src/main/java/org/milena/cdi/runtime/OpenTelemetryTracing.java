package org.milena.cdi.runtime;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.milena.cdi.Header;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.SendException;
import org.milena.connector.spi.Incoming;

/**
 * Creates spans by OpenTelemetry's conventions for Kafka, and carries their context in record headers. The span of one record is a child of the
 * span that sent it. That of a batch begins a trace, and has a link for each record. Keys and values are not recorded.
 */
final class OpenTelemetryTracing implements Tracing {

    private static final String PARTITION = "messaging.destination.partition.id";
    private static final String OFFSET = "messaging.kafka.offset";
    private static final String COUNT = "messaging.batch.message_count";

    private static final TextMapGetter<List<Map.Entry<String, byte[]>>> HEADERS = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(List<Map.Entry<String, byte[]>> headers) {
            return headers.stream().map(Map.Entry::getKey).toList();
        }

        @Override
        public String get(List<Map.Entry<String, byte[]>> headers, String name) {
            return headers.stream().filter(header -> header.getKey().equals(name) && header.getValue() != null).reduce((first, last) -> last)
                    .map(header -> new String(header.getValue(), StandardCharsets.UTF_8)).orElse(null);
        }
    };

    private final Tracer tracer;
    private final TextMapPropagator propagator;
    private final Set<String> contextHeaders;

    OpenTelemetryTracing(OpenTelemetry telemetry) {
        tracer = telemetry.getTracer("org.milena.cdi");
        propagator = telemetry.getPropagators().getTextMapPropagator();
        contextHeaders = Set.copyOf(propagator.fields());
    }

    /** A disabled SDK has no propagators. */
    static Tracing find(BeanManager beans) {
        Instance<OpenTelemetry> telemetry = beans.createInstance().select(OpenTelemetry.class);
        OpenTelemetryTracing tracing = telemetry.isResolvable() ? new OpenTelemetryTracing(telemetry.get()) : null;
        return tracing == null || tracing.contextHeaders.isEmpty() ? NONE : tracing;
    }

    @Override
    public List<RecordPosition> send(Sends sends, List<? extends OutgoingRecord<?>> records, Sends.Append append) {
        Span span = span("send", sends.topic(), SpanKind.PRODUCER).startSpan();
        try (Scope scope = span.makeCurrent()) {
            List<Header> context = new ArrayList<>();
            propagator.inject(Context.current(), context, (headers, name, value) -> headers.add(Header.of(name, value)));
            List<RecordPosition> positions = sends.send(records.stream().map(record -> withContext(record, context)).toList(), append);
            if (positions.size() == 1) {
                span.setAttribute(PARTITION, String.valueOf(positions.get(0).partition())).setAttribute(OFFSET, positions.get(0).offset());
            } else if (records.size() > 1) {
                span.setAttribute(COUNT, records.size());
            }
            return positions;
        } catch (RuntimeException e) {
            fail(span, e);
            throw e;
        } finally {
            span.end();
        }
    }

    /** Replaces a context that was copied from a received record. */
    private OutgoingRecord<?> withContext(OutgoingRecord<?> record, List<Header> context) {
        List<Header> headers = new ArrayList<>(record.headers());
        headers.removeIf(header -> contextHeaders.contains(header.name()));
        headers.addAll(context);
        return new OutgoingRecord<>(record.key(), record.value(), headers, record.partition(), record.timestamp(), record.deliveryTime(),
                record.delay());
    }

    @Override
    public void process(ListenerMethod method, String group, List<Incoming> records, Supplier<Throwable> delivery) {
        Incoming first = records.get(0);
        SpanBuilder builder = span("process", first.topic(), SpanKind.CONSUMER).setAttribute("messaging.consumer.group.name", group)
                .setAttribute(PARTITION, String.valueOf(first.partition())).setAttribute("code.function.name", method.description());
        Context parent = Context.root();
        if (method.signature().batch()) {
            builder.setAttribute(COUNT, records.size());
            records.forEach(record -> builder.addLink(Span.fromContext(contextOf(record)).getSpanContext()));
        } else {
            builder.setAttribute(OFFSET, first.offset());
            parent = contextOf(first);
        }
        Span span = builder.setParent(parent).startSpan();
        try (Scope scope = parent.with(span).makeCurrent()) {
            Throwable failure = delivery.get();
            if (failure != null) {
                fail(span, failure);
            }
        } finally {
            span.end();
        }
    }

    private Context contextOf(Incoming record) {
        return propagator.extract(Context.root(), record.headers(), HEADERS);
    }

    private SpanBuilder span(String operation, String topic, SpanKind kind) {
        return tracer.spanBuilder(operation + " " + topic).setSpanKind(kind).setAttribute("messaging.system", "kafka")
                .setAttribute("messaging.operation.name", operation).setAttribute("messaging.operation.type", operation)
                .setAttribute("messaging.destination.name", topic);
    }

    private static void fail(Span span, Throwable failure) {
        String code = failure instanceof SendException send ? send.errorCode() : null;
        span.setStatus(StatusCode.ERROR).setAttribute("error.type", code != null ? code : failure.getClass().getName()).recordException(failure);
    }
}
