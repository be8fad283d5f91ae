package org.milena.broker.remote;

import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.log.EpochHistory;

/**
 * All that is known about the remote records of one partition. Its segments are contiguous up to {@link #endOffset}. Immutable: each change is a new
 * manifest with the next number, and the one with the highest number counts.
 *
 * @param id       of the stored manifest that this one is, or was derived from
 * @param epochs   of the remote offsets, and at least of the last one, even after it has expired
 * @param pages    hold the older segments, so that a change writes only the recent ones. The first may have some that have expired
 * @param segments all that reach beyond the log start offset, whether in a page or not
 */
record Manifest(Id id, Writer writer, long logStartOffset, long endOffset, EpochHistory epochs, List<Page> pages,
                List<RemoteSegment> segments, List<Garbage> garbage, List<Displaced> displaced) {

    static final Manifest NONE = new Manifest(new Id(0, 0), new Writer(0, -1), 0, 0, EpochHistory.EMPTY, List.of(), List.of(), List.of(), List.of());

    /**
     * After a loss of objects the numbers begin again, so the checksum of the content is part of a manifest's identity.
     *
     * @param number 0 for a partition that has no manifest
     */
    record Id(long number, int checksum) {
    }

    /** The records of the page's segments from this offset on have left the log. Their objects stay until an operator discards them. */
    record Displaced(Page page, long firstOffset, long sinceMs) {

        DisplacedRecords summary() {
            return new DisplacedRecords(page.objectId(), firstOffset, page.endOffset(),
                    page.segments().stream().mapToLong(RemoteSegment::recordBytes).sum(), page.segments().size(), sinceMs);
        }
    }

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

    long number() {
        return id.number();
    }

    /** The names of the objects that it needs. */
    Stream<String> liveNames() {
        Stream<Page> displacedPages = displaced.stream().map(Displaced::page);
        Stream<RemoteSegment> displacedSegments = displaced.stream().flatMap(each -> each.page().segments().stream());
        return Stream.concat(Stream.concat(segments.stream(), displacedSegments).map(RemoteSegment::name),
                Stream.concat(pages.stream(), displacedPages).map(Page::name));
    }

    Manifest as(Id nextId, Writer nextWriter) {
        return new Manifest(nextId, nextWriter, logStartOffset, endOffset, epochs, pages, segments, garbage, displaced);
    }

    /**
     * @param segment begins at {@link #endOffset}
     * @param history the uploader's
     */
    Manifest with(RemoteSegment segment, EpochHistory history) {
        if (segment.baseOffset() != endOffset) {
            throw new IllegalArgumentException("A remote segment begins at offset " + segment.baseOffset() + ", not " + endOffset);
        }
        return new Manifest(id, writer, logStartOffset, segment.endOffset(), history.slice(logStartOffset, segment.endOffset()), pages,
                append(segments, Stream.of(segment)), garbage, displaced);
    }

    Manifest with(Page page) {
        return new Manifest(id, writer, logStartOffset, endOffset, epochs, append(pages, Stream.of(page)), segments, garbage, displaced);
    }

    Manifest with(Displaced more) {
        return new Manifest(id, writer, logStartOffset, endOffset, epochs, pages, segments, garbage, append(displaced, Stream.of(more)));
    }

    /** Their objects become garbage, as far as nothing else needs them. */
    Manifest discarding(Predicate<Displaced> discarded, long dueMs) {
        return becoming(new Manifest(id, writer, logStartOffset, endOffset, epochs, pages, segments, garbage,
                displaced.stream().filter(discarded.negate()).toList()), dueMs);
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
        return keeping(logStartOffset, offset, history.slice(logStartOffset, offset), pagesUpTo(offset), segmentsUpTo(offset), dueMs);
    }

    /** Lists other objects for the same records. They are contiguous, and end where an entry does. */
    Manifest replacing(List<RemoteSegment> copies, long dueMs) {
        long from = copies.get(0).baseOffset();
        Stream<RemoteSegment> later = segments.stream().skip(indexOf(copies.get(copies.size() - 1).endOffset()));
        return keeping(logStartOffset, endOffset, epochs, pagesUpTo(from), append(append(segmentsUpTo(from), copies.stream()), later), dueMs);
    }

    private List<Page> pagesUpTo(long offset) {
        return pages.stream().filter(page -> page.endOffset() <= offset).toList();
    }

    private List<RemoteSegment> segmentsUpTo(long offset) {
        return offset <= logStartOffset ? List.of() : overlapping(logStartOffset, offset).stream().map(segment -> segment.endingAt(offset)).toList();
    }

    /** Removes all records. The offset may be lower than the log start offset. */
    Manifest emptyAt(long offset, long dueMs) {
        return keeping(offset, offset, EpochHistory.EMPTY, List.of(), List.of(), dueMs);
    }

    /** Has the records of an earlier manifest instead of its own. Those of their objects that were garbage are so no longer. */
    Manifest restoredTo(Manifest earlier, long dueMs) {
        return keeping(earlier.logStartOffset, earlier.endOffset, earlier.epochs, List.of(), earlier.segments, dueMs)
                .withoutGarbage(earlier.liveNames().collect(Collectors.toSet()));
    }

    private Manifest keeping(long start, long end, EpochHistory history, List<Page> keptPages, List<RemoteSegment> kept, long dueMs) {
        return becoming(new Manifest(id, writer, start, end, history, keptPages, List.copyOf(kept), garbage, displaced), dueMs);
    }

    private Manifest becoming(Manifest next, long dueMs) {
        Set<String> live = next.liveNames().collect(Collectors.toSet());
        return next.withGarbage(liveNames().filter(name -> !live.contains(name)).distinct().toList(), dueMs);
    }

    Manifest withGarbage(List<String> names, long dueMs) {
        return new Manifest(id, writer, logStartOffset, endOffset, epochs, pages, segments,
                append(garbage, names.stream().map(name -> new Garbage(name, dueMs))), displaced);
    }

    Manifest withoutGarbage(Set<String> deleted) {
        return new Manifest(id, writer, logStartOffset, endOffset, epochs, pages, segments,
                garbage.stream().filter(each -> !deleted.contains(each.name())).toList(), displaced);
    }

    private static <T> List<T> append(List<T> first, Stream<T> more) {
        return Stream.concat(first.stream(), more).toList();
    }
}
