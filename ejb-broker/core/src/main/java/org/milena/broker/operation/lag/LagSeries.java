package org.milena.broker.operation.lag;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.LagHistory.Stall;

/**
 * A group's lag history by topic, so that each reader can be shown the sum over the topics that they may see. Immutable.
 *
 * @param topics sorted
 * @param points oldest first
 */
record LagSeries(String group, List<String> topics, List<Point> points, List<Stall> stalls, List<PendingOffset> pending) {

    static final long UNKNOWN = -1;

    /** The lag of each topic at one time. Consecutive points with equal lags share the array. */
    record Point(long timestamp, long[] lags) {
    }

    static LagSeries empty(String group) {
        return new LagSeries(group, List.of(), List.of(), List.of(), List.of());
    }

    /** Adds two lags, either of which may be unknown. */
    static long add(long first, long second) {
        return first == UNKNOWN || second == UNKNOWN ? UNKNOWN : first + second;
    }

    /** Appends a point and keeps the last {@code maxPoints}. A topic that the group no longer has offsets for leaves the earlier points too. */
    LagSeries append(long timestamp, SortedMap<String, Long> lagByTopic, List<Stall> newStalls, List<PendingOffset> newPending, int maxPoints) {
        List<String> newTopics = List.copyOf(lagByTopic.keySet());
        List<Point> kept = new ArrayList<>(points.subList(Math.max(0, points.size() + 1 - maxPoints), points.size()));
        if (!newTopics.equals(topics)) {
            int[] before = newTopics.stream().mapToInt(topic -> Collections.binarySearch(topics, topic)).toArray();
            kept.replaceAll(point -> new Point(point.timestamp, Arrays.stream(before).mapToLong(i -> i < 0 ? 0 : point.lags[i]).toArray()));
        }
        long[] lags = lagByTopic.values().stream().mapToLong(Long::longValue).toArray();
        long[] previous = kept.isEmpty() ? null : kept.get(kept.size() - 1).lags;
        kept.add(new Point(timestamp, Arrays.equals(lags, previous) ? previous : lags));
        return new LagSeries(group, newTopics, kept, newStalls, newPending);
    }

    /** With one nameless topic that has the sum, for a reader who may see all topics. */
    LagSeries summed() {
        return new LagSeries(group, List.of(""), points.stream().map(point ->
                new Point(point.timestamp, new long[] {LongStream.of(point.lags).reduce(0, LagSeries::add)})).toList(), stalls, pending);
    }

    LagSeries withoutPoints() {
        return new LagSeries(group, List.of(), List.of(), stalls, pending);
    }

    long lastTimestamp() {
        return points.isEmpty() ? Long.MIN_VALUE : points.get(points.size() - 1).timestamp;
    }

    LagHistory history(Predicate<String> visible) {
        int[] shown = IntStream.range(0, topics.size()).filter(i -> visible.test(topics.get(i))).toArray();
        List<LagHistory.Sample> samples = points.stream().map(point -> new LagHistory.Sample(Instant.ofEpochMilli(point.timestamp),
                Arrays.stream(shown).mapToLong(i -> point.lags[i]).reduce(0, LagSeries::add))).filter(sample -> sample.lag() != UNKNOWN).toList();
        return new LagHistory(group, samples,
                stalls.stream().filter(stall -> visible.test(stall.topic())).sorted(Comparator.comparing(Stall::duration).reversed()).toList(),
                pending.stream().filter(offset -> visible.test(offset.topic())).toList());
    }
}
