package org.milena.broker.log;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which leader epoch wrote which offsets of a log. Immutable.
 *
 * @param entries ascending by epoch and by offset
 */
public record EpochHistory(List<Entry> entries) {

    public static final EpochHistory EMPTY = new EpochHistory(List.of());

    /** A leader epoch and its first offset. */
    public record Entry(int epoch, long startOffset) {
    }

    public EpochHistory {
        entries = List.copyOf(entries);
    }

    /** -1 if the history is empty. */
    public int latestEpoch() {
        return entries.isEmpty() ? -1 : entries.get(entries.size() - 1).epoch();
    }

    /** The entry that an offset belongs to; empty if the offset precedes the history. */
    public Optional<Entry> entryAt(long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (entries.get(middle).startOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? Optional.empty() : Optional.of(entries.get(low - 1));
    }

    /** The history of the offsets from {@code from} on and below {@code end}. */
    public EpochHistory slice(long from, long end) {
        Stream<Entry> first = entryAt(from).map(entry -> new Entry(entry.epoch(), from)).stream();
        return new EpochHistory(Stream.concat(first, entries.stream().filter(entry -> entry.startOffset() > from))
                .filter(entry -> entry.startOffset() < end).toList());
    }

    /**
     * The first offset below {@code end} at which two logs of one cluster have different records. Logs that share an epoch are equal before it, even
     * if it begins later in one of them: a replica that has copied a compacted log has not seen the first records of each epoch.
     */
    public OptionalLong divergence(EpochHistory other, long end) {
        Map<Integer, Long> starts = other.entries.stream().collect(Collectors.toMap(Entry::epoch, Entry::startOffset));
        return firstDifference(other, entries.stream().filter(entry -> starts.containsKey(entry.epoch()))
                .mapToLong(entry -> Math.max(entry.startOffset(), starts.get(entry.epoch()))).max().orElse(0), end);
    }

    /** The first offset below {@code end} to which the two histories assign different epochs. An offset that one of them lacks is no difference. */
    public OptionalLong firstDifference(EpochHistory other, long end) {
        return firstDifference(other, 0, end);
    }

    private OptionalLong firstDifference(EpochHistory other, long from, long end) {
        return Stream.concat(entries.stream(), other.entries.stream()).mapToLong(Entry::startOffset).filter(offset -> offset >= from && offset < end)
                .filter(offset -> entryAt(offset).flatMap(mine -> other.entryAt(offset).filter(theirs -> theirs.epoch() != mine.epoch())).isPresent())
                .min();
    }
}
