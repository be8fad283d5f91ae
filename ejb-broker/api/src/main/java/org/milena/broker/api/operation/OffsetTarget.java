package org.milena.broker.api.operation;

import java.time.Instant;
import java.util.Objects;

/** The target of an offset reset, which is resolved for each partition. */
public sealed interface OffsetTarget {

    /** The log start offset. */
    record Earliest() implements OffsetTarget {
    }

    /** The high watermark, so that only new records are consumed. */
    record Latest() implements OffsetTarget {
    }

    /** The offset of the first record whose timestamp is at or after the given time. */
    record AtTime(Instant time) implements OffsetTarget {

        public AtTime {
            Objects.requireNonNull(time, "time");
        }
    }

    /** The same offset in each partition. */
    record AtOffset(long offset) implements OffsetTarget {
    }

    /** The committed offset plus the given number of records; a negative number shifts backward. */
    record ShiftedBy(long records) implements OffsetTarget {
    }

    /** The committed offsets of another group. */
    record SameAs(String group) implements OffsetTarget {

        public SameAs {
            Objects.requireNonNull(group, "group");
        }
    }
}
