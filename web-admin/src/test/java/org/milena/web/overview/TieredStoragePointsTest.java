package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.web.overview.Attention.Point;

/** The alerts of tiered storage on the overview. */
class TieredStoragePointsTest {

    private static List<Point> points(Alert alert) {
        return new TieredStoragePoints("brokers", topic -> "topic/" + topic)
                .of(new TieredStorageStatus(List.of(), List.of(), List.of(alert), List.of()));
    }

    @Test
    void aProblemOfWholeBrokersHasItsCause() {
        assertThat(points(new Alert(ProblemKind.BUCKET, List.of(1, 3), 0, List.of(), "Access {0} denied")))
                .containsExactly(new Point("Tiered storage does not work on brokers 1, 3. Cause: Access {0} denied", "brokers", true));
    }

    @ParameterizedTest
    @EnumSource
    void aProblemOfPartitionsLinksToTheFirstTopic(ProblemKind kind) {
        assertThat(points(new Alert(kind, List.of(2), 9, List.of("eu-orders-0", "eu-orders-1", "logs-0"), ""))).singleElement().satisfies(point -> {
            assertThat(point.text()).startsWith(kind == ProblemKind.UNTIERED ? "Partitions (9) " : "Tiered partitions (9) on broker 2 ")
                    .endsWith(": eu-orders-0, eu-orders-1, logs-0, ….");
            assertThat(point.page()).isEqualTo("topic/eu-orders" + (kind == ProblemKind.DISPLACED ? "#displaced" : "#tiered"));
        });
    }
}
