package org.milena.broker.operation.statistics;

import static org.milena.protocol.schema.ActivitySchemas.CHANGES;
import static org.milena.protocol.schema.ActivitySchemas.CONNECTION_COUNT;
import static org.milena.protocol.schema.ActivitySchemas.GAP;
import static org.milena.protocol.schema.ActivitySchemas.PART;
import static org.milena.protocol.schema.ActivitySchemas.REQUEST;
import static org.milena.protocol.schema.ActivitySchemas.RESPONSE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;

/**
 * Builds a response to DescribeBrokerActivity, and reads what all its parts have in common. Each array is limited to {@value #MAX_ARRAY_BYTES} bytes,
 * and a response that omits entries says so.
 */
public final class ActivityResponse {

    /** Room for about 10,000 clients or transactions. */
    public static final int MAX_ARRAY_BYTES = 1 << 20;

    /** What a request asks for. */
    public enum Part {
        SUMMARY, CLIENTS, TRANSACTIONS;

        public Struct request() {
            return new Struct(REQUEST).set(PART.name, name());
        }

        /** @throws UnsupportedVersionException if the request names a part that this release does not know */
        public static Part of(Struct request) {
            return Stream.of(values()).filter(part -> part.name().equals(request.getString(PART.name))).findAny()
                    .orElseThrow(() -> new UnsupportedVersionException("DescribeBrokerActivity names an unknown part"));
        }
    }

    private final Struct response;

    public ActivityResponse() {
        this(RESPONSE);
        response.set(CHANGES.name, 0L).set(CONNECTION_COUNT.name, 0);
    }

    /** Begins the response of another API, which has the same field {@code gap}. */
    public ActivityResponse(Schema schema) {
        response = new Struct(schema).set(GAP.name, null);
        Stream.of(schema.fields()).filter(field -> field.def.type.isArray()).forEach(field -> response.set(field, new Object[0]));
    }

    public ActivityResponse set(Field field, Object value) {
        response.set(field.name, value);
        return this;
    }

    /**
     * Sets an array to as many entries as fit, from the first.
     *
     * @param writer fills an empty element with an entry
     */
    public <T> ActivityResponse setAll(Field array, List<T> entries, BiFunction<Struct, T, Struct> writer) {
        List<Struct> elements = new ArrayList<>();
        long bytes = 0;
        for (T entry : entries) {
            Struct element = writer.apply(response.instance(array.name), entry);
            bytes += element.sizeOf();
            if (bytes > MAX_ARRAY_BYTES) {
                set(GAP, Reason.TRUNCATED.name());
                break;
            }
            elements.add(element);
        }
        return set(array, elements.toArray());
    }

    public Struct build() {
        return response;
    }

    /** Returns the response of a broker that has no share yet. */
    public static Struct unavailable() {
        return new ActivityResponse().set(GAP, Reason.NO_RESPONSE.name()).build();
    }

    /** Returns the elements of an array of structs. */
    public static Stream<Struct> elements(Struct struct, Field array) {
        return Arrays.stream(struct.getArray(array.name)).map(Struct.class::cast);
    }

    /** Returns the share of a broker, which is also reported as missing if its response is incomplete. */
    public static <T> ByBroker<T> share(int broker, Struct response, T value) {
        String gap = response.getString(GAP.name);
        ByBroker<T> share = Reason.NO_RESPONSE.name().equals(gap) ? ByBroker.without(List.of()) : ByBroker.of(broker, value);
        return gap == null ? share : share.and(ByBroker.without(List.of(new MissingBroker(broker, Reason.valueOf(gap)))));
    }
}
