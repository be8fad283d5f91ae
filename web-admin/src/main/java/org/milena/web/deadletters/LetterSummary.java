package org.milena.web.deadletters;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The open dead letters of a topic at one moment, by group and cause. Immutable. */
public final class LetterSummary {

    static final LetterSummary EMPTY = new LetterSummary(Map.of(), true);
    static final LetterSummary UNKNOWN = new LetterSummary(Map.of(), false);

    /** What the dead letters of a topic are grouped by. The group is "" if it is unknown. */
    record Kind(String group, String cause) {
    }

    /** @param weight what the dead letter takes of the index's capacity */
    record Entry(long offset, Kind kind, int weight) {
    }

    /** All open dead letters of a partition below an offset, in order. */
    record Scanned(List<Entry> entries, long end) {
    }

    /** The open dead letters with one cause, or of one group. */
    public record Share(String name, LetterCount count) {
    }

    private final Map<Integer, Scanned> partitions;
    private final Map<Kind, Long> counts;
    private final boolean complete;

    LetterSummary(Map<Integer, Scanned> partitions, boolean complete) {
        this.partitions = partitions;
        this.complete = complete;
        this.counts = partitions.values().stream().flatMap(each -> each.entries.stream())
                .collect(Collectors.groupingBy(Entry::kind, Collectors.counting()));
    }

    /** Ignores the filter's text. */
    public LetterCount count(LetterFilter filter) {
        return new LetterCount(matching(filter).mapToLong(Map.Entry::getValue).sum(), complete);
    }

    /** The most frequent one comes first. */
    public List<Share> causes(LetterFilter filter) {
        return shares(filter, Kind::cause);
    }

    /** The one with the most dead letters comes first. Dead letters that name no group are omitted. */
    public List<Share> groups(LetterFilter filter) {
        return shares(filter, Kind::group).stream().filter(share -> !share.name.isEmpty()).toList();
    }

    private List<Share> shares(LetterFilter filter, Function<Kind, String> name) {
        Map<String, Long> sums = new TreeMap<>();
        matching(filter).forEach(each -> sums.merge(name.apply(each.getKey()), each.getValue(), Long::sum));
        return sums.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(each -> new Share(each.getKey(), new LetterCount(each.getValue(), complete))).toList();
    }

    private Stream<Map.Entry<Kind, Long>> matching(LetterFilter filter) {
        return counts.entrySet().stream().filter(each -> filter.admits(each.getKey().group, each.getKey().cause));
    }

    /** The first offset from a given one on at which an open dead letter of the filter's group and cause can be. */
    long skipOthers(int partition, long from, LetterFilter filter) {
        Scanned scanned = partitions.get(partition);
        if (scanned == null) {
            return from;
        }
        int found = Collections.binarySearch(scanned.entries, new Entry(from, null, 0), Comparator.comparingLong(Entry::offset));
        return scanned.entries.subList(found < 0 ? -found - 1 : found, scanned.entries.size()).stream()
                .filter(entry -> filter.admits(entry.kind.group, entry.kind.cause)).mapToLong(Entry::offset).findFirst()
                .orElse(Math.max(from, scanned.end));
    }
}
