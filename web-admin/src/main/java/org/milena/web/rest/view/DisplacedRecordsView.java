package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.DisplacedStatus;

/** The displaced records of a topic; see {@link DisplacedStatus}. */
public record DisplacedRecordsView(List<DisplacedRangeView> items, List<Integer> unknownPartitions) {

    /** The records that one event has displaced in one partition. */
    public record DisplacedRangeView(int partition, String id, long firstOffset, long endOffset, long bytes, int objects, Instant since) {
    }

    public static DisplacedRecordsView of(DisplacedStatus status) {
        return new DisplacedRecordsView(status.ranges().stream().map(range -> new DisplacedRangeView(range.partition(), range.id(),
                range.firstOffset(), range.endOffset(), range.bytes(), range.objects(), range.since())).toList(), status.unknownPartitions());
    }
}
