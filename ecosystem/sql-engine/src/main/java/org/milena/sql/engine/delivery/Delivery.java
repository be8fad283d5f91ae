package org.milena.sql.engine.delivery;

import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * How a query writes its topic. Stored plans contain it as JSON, so components can be added but not renamed. A plan of release 0.3 has none, and
 * writes each change as it comes. The first four components and the last decide which operators and which state a job has.
 *
 * @param partitions      of the result topic, when the query was created
 * @param ordered         whether rows of several source partitions meet in a result partition, so that they must be merged by time
 * @param copyOf          the topic whose records are passed on unchanged, or null
 * @param keepsPartition  whether a record without a key goes to the partition that it came from
 * @param nullKeys        whether NULL is a valid key in a compacted topic, as it is for a group
 * @param topicTypes      the topic's types of the columns that the writer converts, because Flink would round them
 * @param fullJoinKey     the positions of the key's columns if the rows come from a FULL JOIN and have its key; otherwise empty
 */
public record Delivery(int partitions, Changes changes, boolean ordered, String copyOf, boolean keepsPartition, boolean nullKeys,
        TimeLimits limits, Map<String, String> topicTypes, List<Integer> fullJoinKey) implements Serializable {

    /** Which changes reach the writer. Stored plans contain the names. */
    public enum Changes {
        /** Only new rows. */
        APPENDED,
        /** The changes of one table, key by key. A deletion is final. */
        FORWARDED,
        /** Changes that are computed from several rows. A deletion can be the first half of an update. */
        COMPUTED
    }

    /** How far an event time may be from the clock to serve as a record's timestamp. */
    public record TimeLimits(long maxAgeMs, long maxAheadMs) implements Serializable {

        long apply(long time, long now) {
            return time - now > maxAheadMs ? now : Math.max(time, now - maxAgeMs);
        }
    }

    public Delivery {
        topicTypes = Map.copyOf(topicTypes);
        fullJoinKey = fullJoinKey == null ? List.of() : List.copyOf(fullJoinKey);
    }
}
