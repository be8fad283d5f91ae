package org.milena.broker.operation.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.protocol.message.DescribeBrokerActivityRequestData;
import org.milena.protocol.message.DescribeBrokerActivityResponseData;

/**
 * What the responses to DescribeBrokerActivity and ListBrokerProblems have in common. Each array is limited to {@value #MAX_ARRAY_BYTES} bytes, and
 * a response that omits entries says so in its field {@code gap}.
 */
public final class ActivityResponse {

    /** Room for about 10,000 clients or transactions. */
    public static final int MAX_ARRAY_BYTES = 1 << 20;

    /** What a request asks for. */
    public enum Part {
        SUMMARY, CLIENTS, TRANSACTIONS;

        public DescribeBrokerActivityRequestData request() {
            return new DescribeBrokerActivityRequestData().setPart(name());
        }

        /** @throws UnsupportedVersionException if the request names a part that this release does not know */
        public static Part of(DescribeBrokerActivityRequestData request) {
            return Stream.of(values()).filter(part -> part.name().equals(request.part())).findAny()
                    .orElseThrow(() -> new UnsupportedVersionException("DescribeBrokerActivity names an unknown part"));
        }
    }

    private ActivityResponse() {
    }

    /**
     * Returns as many entries as fit into an array, from the first.
     *
     * @param gap learns if others are omitted
     */
    public static <T, M extends Message> List<M> limited(List<T> entries, Function<T, M> writer, Consumer<String> gap) {
        List<M> elements = new ArrayList<>();
        long bytes = 0;
        for (T entry : entries) {
            M element = writer.apply(entry);
            bytes += element.size(new ObjectSerializationCache(), (short) 0);
            if (bytes > MAX_ARRAY_BYTES) {
                gap.accept(Reason.TRUNCATED.name());
                break;
            }
            elements.add(element);
        }
        return elements;
    }

    /** Returns the response of a broker that has no share yet. */
    public static DescribeBrokerActivityResponseData unavailable() {
        return new DescribeBrokerActivityResponseData().setGap(Reason.NO_RESPONSE.name());
    }

    /** Returns the share of a broker, which is also reported as missing if its response is incomplete. */
    public static <T> ByBroker<T> share(int broker, String gap, T value) {
        ByBroker<T> share = Reason.NO_RESPONSE.name().equals(gap) ? ByBroker.without(List.of()) : ByBroker.of(broker, value);
        return gap == null ? share : share.and(ByBroker.without(List.of(new MissingBroker(broker, Reason.valueOf(gap)))));
    }
}
