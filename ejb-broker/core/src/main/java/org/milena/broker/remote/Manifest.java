package org.milena.broker.remote;

import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.log.EpochHistory;

/**
 * All that is known about the remote records of one partition. Its segments are contiguous up to {@link #endOffset}. Immutable: each change is a new
 * manifest with the next number, and the one with the highest number counts.
 *
 * @param number   0 for a partition that has no manifest
 * @param epochs   of the remote offsets, and at least of the last one, even after it has expired
 * @param pages    hold the older segments, so that a change writes only the recent ones. The first may have some that have expired
 * @param segments all that reach beyond the log start offset, whether in a page or not
 */
record Manifest(long number, Writer writer, long logStartOffset, long endOffset, EpochHistory epochs, List<Page> pages,
                List<RemoteSegment> segments, List<Garbage> garbage) {

    static final Manifest NONE = new Manifest(0, new Writer(0, -1), 0, 0, EpochHistory.EMPTY, List.of(), List.of(), List.of());

    /** A leader. It is fenced by a manifest with a later generation of the bucket's ownership, or with the same and a later epoch. */
    record Writer(long generation, int leaderEpoch) {

        boolean isLaterThan(Writer other) {
            return generation > other.generation || generation == other.generation && leaderEpoch > other.leaderEpoch;
        }
    }

    /** An immutable object with consecutive entries. */
    record Page(long objectId, List<RemoteSegment> segments) {

        static String name(long objectId) {
            return "page-" + HexFormat.of().toHexDigits(objectId);
        }

        String name() {
            return name(objectId);
        }

        long endOffset() {
            return segments.get(segments.size() - 1).endOffset();
        }
    }

    /** An object that no later manifest refers to, and that may be deleted from this time on. */
    record Garbage(String name, long dueMs) {
    }

    /** The position in {@link #segments} of the first that reaches this offset; their number if there is none. */
    int indexOf(long offset) {
        return SegmentIndex.firstAbove(segments.size(), i -> segments.get(i).endOffset(), offset);
    }

    /** The segments that overlap the offsets from {@code from} on and below {@code end}. */
    List<RemoteSegment> overlapping(long from, long end) {
        int first = indexOf(from);
        return segments.subList(first, Math.max(first, SegmentIndex.firstAbove(segments.size(), i -> segments.get(i).baseOffset(), end - 1)));
    }

    /** The segments that are in no page. */
    List<RemoteSegment> recent() {
        return pages.isEmpty() ? segments : segments.subList(indexOf(pages.get(pages.size() - 1).endOffset()), segments.size());
    }

    long recordBytes() {
        return segments.stream().mapToLong(RemoteSegment::recordBytes).sum();
    }

    /** The names of the objects that it needs. */
    Stream<String> liveNames() {
        return Stream.concat(segments.stream().map(RemoteSegment::name), pages.stream().map(Page::name));
    }

    Manifest successor(Writer next) {
        return new Manifest(number + 1, next, logStartOffset, endOffset, epochs, pages, segments, garbage);
    }

    /**
     * @param segment begins at {@link #endOffset}
     * @param history the uploader's
     */
    Manifest with(RemoteSegment segment, EpochHistory history) {
        if (segment.baseOffset() != endOffset) {
            throw new IllegalArgumentException("A remote segment begins at offset " + segment.baseOffset() + ", not " + endOffset);
        }
        return new Manifest(number, writer, logStartOffset, segment.endOffset(), history.slice(logStartOffset, segment.endOffset()), pages,
                append(segments, Stream.of(segment)), garbage);
    }

    Manifest with(Page page) {
        return new Manifest(number, writer, logStartOffset, endOffset, epochs, append(pages, Stream.of(page)), segments, garbage);
    }

    /** Raises the log start offset, if it is lower. What lies below becomes garbage. */
    Manifest startingAt(long offset, long dueMs) {
        if (offset <= logStartOffset) {
            return this;
        }
        EpochHistory remaining = offset > endOffset ? EpochHistory.EMPTY : epochs.slice(Math.min(offset, endOffset - 1), endOffset);
        return keeping(offset, Math.max(offset, endOffset), remaining, pages.stream().filter(page -> page.endOffset() > offset).toList(),
                segments.subList(indexOf(offset), segments.size()), dueMs);
    }

    /** Removes the records from an offset above the log start offset on. */
    Manifest endingAt(long offset, EpochHistory history, long dueMs) {
        return keeping(logStartOffset, offset, history.slice(logStartOffset, offset),
                pages.stream().filter(page -> page.endOffset() <= offset).toList(),
                overlapping(logStartOffset, offset).stream().map(segment -> segment.endingAt(offset)).toList(), dueMs);
    }

    /** Removes all records. The offset may be lower than the log start offset. */
    Manifest emptyAt(long offset, long dueMs) {
        return keeping(offset, offset, EpochHistory.EMPTY, List.of(), List.of(), dueMs);
    }

    private Manifest keeping(long start, long end, EpochHistory history, List<Page> keptPages, List<RemoteSegment> kept, long dueMs) {
        Manifest next = new Manifest(number, writer, start, end, history, keptPages, List.copyOf(kept), garbage);
        Set<String> live = next.liveNames().collect(Collectors.toSet());
        return next.withGarbage(liveNames().filter(name -> !live.contains(name)).toList(), dueMs);
    }

    Manifest withGarbage(List<String> names, long dueMs) {
        return new Manifest(number, writer, logStartOffset, endOffset, epochs, pages, segments,
                append(garbage, names.stream().map(name -> new Garbage(name, dueMs))));
    }

    Manifest withoutGarbage(Set<String> deleted) {
        return new Manifest(number, writer, logStartOffset, endOffset, epochs, pages, segments,
                garbage.stream().filter(each -> !deleted.contains(each.name())).toList());
    }

    private static <T> List<T> append(List<T> first, Stream<T> more) {
        return Stream.concat(first.stream(), more).toList();
    }
}
