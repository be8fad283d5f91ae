package org.milena.broker.handler.offsets;

import static org.milena.protocol.schema.BacklogSchemas.AGE;
import static org.milena.protocol.schema.BacklogSchemas.BACKLOGS;
import static org.milena.protocol.schema.BacklogSchemas.END;
import static org.milena.protocol.schema.BacklogSchemas.ERROR;
import static org.milena.protocol.schema.BacklogSchemas.MAX_TIMESTAMP;
import static org.milena.protocol.schema.BacklogSchemas.OFFSET;
import static org.milena.protocol.schema.BacklogSchemas.PARTITION;
import static org.milena.protocol.schema.BacklogSchemas.POSITIONS;
import static org.milena.protocol.schema.BacklogSchemas.REQUEST;
import static org.milena.protocol.schema.BacklogSchemas.REQUEST_V1;
import static org.milena.protocol.schema.BacklogSchemas.RESPONSE;
import static org.milena.protocol.schema.BacklogSchemas.RESPONSE_V1;
import static org.milena.protocol.schema.BacklogSchemas.STABLE;
import static org.milena.protocol.schema.BacklogSchemas.START;
import static org.milena.protocol.schema.BacklogSchemas.TOPIC;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;

/** Reads and writes the messages of DescribeBacklogs, a Milena extension of Kafka's protocol that reports consumer lag in records and in time. */
public final class BacklogMessages {

    /** A {@link Position#offset} that requests only the partition's offset range, which needs no disk read. */
    public static final long NO_OFFSET = -1;
    /** The value of {@link Backlog#ageMs} if the age cannot be determined. */
    public static final long UNKNOWN_AGE = -1;
    /** The value of {@link Backlog#maxTimestamp} if it was not requested. It is an upper bound for any partition. */
    public static final long UNKNOWN_MAX_TIMESTAMP = Long.MAX_VALUE;

    private BacklogMessages() {
    }

    /** A partition and the offset of the next record that a consumer will read. */
    public record Position(TopicPartition partition, long offset) {
    }

    /**
     * The backlog of one partition from the requested offset on.
     *
     * @param stableOffset the last stable offset, or the requested offset if only transaction markers and aborted records lie between the two
     * @param ageMs        the age of the first record that is left to read; 0 if there is none
     * @param maxTimestamp an upper bound for the timestamps of all records below the high watermark
     */
    public record Backlog(Errors error, long logStartOffset, long highWatermark, long stableOffset, long ageMs, long maxTimestamp) {

        public Backlog(Errors error, long logStartOffset, long highWatermark, long stableOffset, long ageMs) {
            this(error, logStartOffset, highWatermark, stableOffset, ageMs, UNKNOWN_MAX_TIMESTAMP);
        }

        Backlog withMaxTimestamp(long timestamp) {
            return error == Errors.NONE ? new Backlog(error, logStartOffset, highWatermark, stableOffset, ageMs, timestamp) : this;
        }

        Backlog withUnknownAge() {
            return new Backlog(error, logStartOffset, highWatermark, stableOffset, UNKNOWN_AGE, maxTimestamp);
        }

        static Backlog failed(Errors error) {
            return new Backlog(error, -1, -1, -1, UNKNOWN_AGE);
        }

        /**
         * Whether a consumer at {@code offset}, the offset that this backlog was requested for, has no record left to read. An age of 0 alone does
         * not prove that, because a broker of Milena release 0.2 also returns 0 for a record whose timestamp is in the future.
         */
        public boolean isConsumed(long offset) {
            return ageMs == 0 && offset >= stableOffset;
        }
    }

    public static Struct request(Collection<Position> positions) {
        return request(positions, false);
    }

    /** @param withMaxTimestamps whether to use version 1, which a broker before release 0.4 does not support */
    public static Struct request(Collection<Position> positions, boolean withMaxTimestamps) {
        Struct request = new Struct(withMaxTimestamps ? REQUEST_V1 : REQUEST);
        return request.set(POSITIONS.name, positions.stream().map(each -> request.instance(POSITIONS.name).set(TOPIC.name, each.partition().topic())
                .set(PARTITION.name, each.partition().partition()).set(OFFSET.name, each.offset())).toArray());
    }

    public static List<Position> positions(Struct request) {
        return Arrays.stream(request.getArray(POSITIONS.name)).map(each -> (Struct) each).map(each ->
                new Position(new TopicPartition(each.getString(TOPIC.name), each.getInt(PARTITION.name)), each.getLong(OFFSET.name))).toList();
    }

    static Struct response(boolean withMaxTimestamps, Backlog... backlogs) {
        Struct response = new Struct(withMaxTimestamps ? RESPONSE_V1 : RESPONSE);
        return response.set(BACKLOGS.name, Arrays.stream(backlogs).map(each -> {
            Struct backlog = response.instance(BACKLOGS.name).set(ERROR.name, each.error().code()).set(START.name, each.logStartOffset())
                    .set(END.name, each.highWatermark()).set(STABLE.name, each.stableOffset()).set(AGE.name, each.ageMs());
            return withMaxTimestamps ? backlog.set(MAX_TIMESTAMP.name, each.maxTimestamp()) : backlog;
        }).toArray());
    }

    public static List<Backlog> backlogs(Struct response) {
        return Arrays.stream(response.getArray(BACKLOGS.name)).map(each -> (Struct) each).map(each -> new Backlog(
                Errors.forCode(each.getShort(ERROR.name)), each.getLong(START.name), each.getLong(END.name), each.getLong(STABLE.name),
                each.getLong(AGE.name), each.hasField(MAX_TIMESTAMP.name) ? each.getLong(MAX_TIMESTAMP.name) : UNKNOWN_MAX_TIMESTAMP)).toList();
    }
}
