package org.milena.web.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.OperationException;
import org.milena.records.Position;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.view.ContentFormat;
import org.milena.web.rest.view.NewOffsetsInput;
import org.milena.web.rest.view.NewOffsetsInput.PartitionTargetInput;

/** Tests the parsing of query parameters and the mapping of errors to problem responses. */
class RequestTest {

    @Test
    void parsesParametersAndRejectsInvalidValues() {
        assertThat(Parameters.number("offset", "9223372036854775807", 0, 0, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
        assertThat(Parameters.number("size", null, 100, 1, 1000)).isEqualTo(100);
        for (String wrong : new String[] {"0", "1001", "-1", "1.0", "", "x", "99999999999999999999", "１"}) {
            assertRefused(() -> Parameters.number("size", wrong, 100, 1, 1000), "size must be an integer from 1 to 1000");
        }
        assertRefused(() -> Parameters.number("offset", "-1", 0, 0, Long.MAX_VALUE), "offset must be an integer of at least 0");
        assertRefused(() -> Parameters.bool("all", "yes", false), "all must be true or false");
        assertRefused(() -> Parameters.enumValue("format", "avro", ContentFormat.class, ContentFormat.TEXT),
                "format must be one of: text, json, base64");
        assertThat(Parameters.parseTimestamp("time", "2026-12-24T18:00:00 09:00")).as("an unencoded + in a URL").isEqualTo("2026-12-24T09:00:00Z");
        assertThat(Parameters.sort("-lag", Map.of("lag", 1), 0)).isEqualTo(new Parameters.Sort<>(1, true));
        assertRefused(() -> Parameters.sort("age", Map.of("lag", 1, "name", 0), 0), "sort must be one of lag, name. A leading minus sign");
        assertRefused(() -> Positions.parse("positions", "0:1,x"), "positions must be partition:offset");
        assertThat(Positions.parse("positions", "0:5,1:7")).containsExactly(new Position(0, 5, false), new Position(1, 7, false));
        assertThat(Positions.format(List.of(new Position(0, 5, true), new Position(1, 7, false)))).isEqualTo("0:5,1:7");
    }

    @Test
    void anOffsetResetHasOneOffsetForEachPartition() {
        PartitionTargetInput first = new PartitionTargetInput("orders", 0, 5L);
        PartitionTargetInput second = new PartitionTargetInput("orders", 1, 7L);
        assertRefused(() -> reset(first, second, new PartitionTargetInput("orders", 0, 7L)),
                "partitions has different offsets for partition orders-0");
        assertThat(reset(first, second, first).partitions()).containsExactly(first, second);
    }

    private static NewOffsetsInput reset(PartitionTargetInput... partitions) {
        return new NewOffsetsInput(null, List.of(partitions), null, null, null, null, null, null);
    }

    private static void assertRefused(ThrowingCallable request, String message) {
        assertThatThrownBy(request).isInstanceOf(InvalidFieldException.class).hasMessageStartingWith(message);
    }

    private static Problem problem(String error, boolean retriable) {
        return Problems.of(new CompletionException(new OperationException(1, error, retriable, "It failed"))).orElseThrow();
    }

    @Test
    void mapsKafkaErrorsToHttpStatuses() {
        assertThat(problem("TOPIC_ALREADY_EXISTS", false)).returns(409, Problem::status).returns("Conflict", Problem::title)
                .returns("It failed", Problem::detail);
        assertThat(problem("TOPIC_AUTHORIZATION_FAILED", false).status()).isEqualTo(403);
        assertThat(problem("BROKER_ID_NOT_REGISTERED", false)).returns(404, Problem::status);
        assertThat(problem("UNKNOWN_TOPIC_OR_PARTITION", true)).returns(404, Problem::status)
                .satisfies(problem -> assertThat(problem.retriable()).as("retriable for Kafka clients, but not for a REST caller")
                        .hasValue(false));
        assertThat(problem("COORDINATOR_NOT_AVAILABLE", true)).returns(503, Problem::status)
                .satisfies(problem -> assertThat(problem.retriable()).hasValue(true));
        assertThat(problem("BROKER_NOT_AVAILABLE", false).retriable()).hasValue(true);
        assertThat(problem("UNKNOWN_SERVER_ERROR", false).status()).isEqualTo(500);
        assertThat(Problems.of(new CompletionException(new IllegalStateException("ours")))).isEmpty();
    }
}
