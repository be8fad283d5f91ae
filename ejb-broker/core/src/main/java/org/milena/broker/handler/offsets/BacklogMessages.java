package org.milena.broker.handler.offsets;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.message.DescribeBacklogsRequestData;
import org.milena.protocol.message.DescribeBacklogsRequestData.BacklogPosition;
import org.milena.protocol.message.DescribeBacklogsResponseData;
import org.milena.protocol.message.DescribeBacklogsResponseData.PartitionBacklog;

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

    /** Version 1 has the same request as version 0. A broker before release 0.4 does not support it. */
    private static final class WithMaxTimestamps extends DescribeBacklogsRequestData {
        @Override
        public short lowestSupportedVersion() {
            return 1;
        }
    }

    public static DescribeBacklogsRequestData request(Collection<Position> positions) {
        return request(positions, false);
    }

    public static DescribeBacklogsRequestData request(Collection<Position> positions, boolean withMaxTimestamps) {
        DescribeBacklogsRequestData request = withMaxTimestamps ? new WithMaxTimestamps() : new DescribeBacklogsRequestData();
        return request.setPositions(positions.stream().map(each -> new BacklogPosition().setTopic(each.partition().topic())
                .setPartition(each.partition().partition()).setOffset(each.offset())).toList());
    }

    public static List<Position> positions(DescribeBacklogsRequestData request) {
        return request.positions().stream().map(each -> new Position(new TopicPartition(each.topic(), each.partition()), each.offset())).toList();
    }

    static DescribeBacklogsResponseData response(Backlog... backlogs) {
        return new DescribeBacklogsResponseData().setBacklogs(Arrays.stream(backlogs).map(each -> new PartitionBacklog()
                .setErrorCode(each.error().code()).setStart(each.logStartOffset()).setEnd(each.highWatermark()).setStable(each.stableOffset())
                .setAgeMs(each.ageMs()).setMaxTimestamp(each.maxTimestamp())).toList());
    }

    public static List<Backlog> backlogs(DescribeBacklogsResponseData response) {
        return response.backlogs().stream().map(each -> new Backlog(Errors.forCode(each.errorCode()), each.start(), each.end(), each.stable(),
                each.ageMs(), each.maxTimestamp())).toList();
    }
}
