package org.milena.web.deadletters;

import java.util.Comparator;
import java.util.List;

/**
 * The dead letters that a {@link LetterJob} replays or discards: those at some places, or else those that match a filter.
 *
 * @param places null to use the filter
 * @param until  exclusive, so that the job touches no dead letter that has arrived since the user looked; null for those that exist when it begins
 */
public record LetterSelection(List<Place> places, LetterFilter filter, LetterCursor from, LetterCursor until) {

    /** A partition and offset of the dead-letter topic. */
    public record Place(int partition, long offset) {
    }

    public static LetterSelection of(List<Place> places) {
        return new LetterSelection(places.stream().distinct().sorted(Comparator.comparingLong(Place::offset)).toList(), LetterFilter.NONE,
                LetterCursor.START, null);
    }

    public static LetterSelection matching(LetterFilter filter, LetterCursor until) {
        return new LetterSelection(null, filter, LetterCursor.START, until);
    }
}
