package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.milena.broker.api.operation.GroupOperations.MissedRecords;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.RetentionStatus.Hold;
import org.milena.broker.api.operation.RetentionStatus.PartitionCounts;
import org.milena.broker.api.operation.RetentionStatus.Skipped;
import org.milena.web.FacesRequest;
import org.milena.web.overview.Attention.Point;

/** What the overview reports about held and skipped records. */
@ExtendWith(FacesRequest.Extension.class)
class RetentionPointsTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    private static Hold hold(String topic, int atLimit, int overdue) {
        return new Hold(topic, "workers", 10, 900, 600, atLimit > 0 ? 500 : 5_000, NOW, new PartitionCounts(3, atLimit, overdue, 0, 0));
    }

    private static List<Point> lines(RetentionStatus status, List<MissedRecords> missed, Instant now) {
        return RetentionPoints.of(status, missed, now).stream().flatMap(list -> list.lines().stream()).toList();
    }

    @Test
    void aRefusalIsSevereAndAHoldWithinTheRetentionIsNoProblem() {
        List<Point> points = lines(new RetentionStatus(List.of(hold("calm", 0, 0), hold("old", 0, 1), hold("full", 2, 1)), List.of(), List.of()),
                List.of(), NOW);
        assertThat(points).extracting(Point::page, Point::severe)
                .containsExactly(tuple("/milena/topic?name=full", true), tuple("/milena/topic?name=old", false));
        assertThat(points.get(0).text()).contains("Topic full refuses producers in 2 of", "group workers holds up to 600", "the limit is 500");
    }

    @Test
    void skippedRecordsAreListedForADayUnlessTheGroupIsListedAlready() {
        List<Skipped> skipped = List.of(new Skipped("jobs", "recent", 7, NOW), new Skipped("jobs", "listed", 8, NOW),
                new Skipped("jobs", "earlier", 9, NOW.minus(Duration.ofHours(25))));
        assertThat(lines(new RetentionStatus(List.of(), skipped, List.of()), List.of(new MissedRecords("listed", "jobs", 8)), NOW))
                .containsExactly(new Point("Group recent skipped up to 7 messages of topic jobs, which were deleted before it consumed them.",
                        "/milena/group?name=recent", false));
    }
}
