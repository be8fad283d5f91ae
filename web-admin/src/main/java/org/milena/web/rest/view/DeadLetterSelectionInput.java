package org.milena.web.rest.view;

import java.util.List;
import java.util.stream.Stream;
import org.milena.web.deadletters.LetterCursor;
import org.milena.web.deadletters.LetterFilter;
import org.milena.web.deadletters.LetterSelection;
import org.milena.web.deadletters.LetterSelection.Place;
import org.milena.web.rest.json.InvalidFieldException;

/**
 * The dead letters to replay or discard: single ones, those that match a filter, or all. An empty body selects nothing, so that a mistake does not
 * close them all.
 *
 * @param from  where to continue an earlier request
 * @param until exclusive; null for the dead letters that exist now
 */
public record DeadLetterSelectionInput(List<DeadLetterPlaceInput> letters, String group, String cause, String q, Boolean all, String from,
                                       String until) {

    private static final int MAX_PLACES = 1_000;

    /** A partition and offset of the dead-letter topic. */
    public record DeadLetterPlaceInput(Integer partition, Long offset) {
    }

    public LetterSelection toSelection() {
        LetterFilter filter = new LetterFilter(group, cause, q);
        long ways = Stream.of(letters != null, !filter.equals(LetterFilter.NONE), Boolean.TRUE.equals(all)).filter(given -> given).count();
        if (ways != 1) {
            throw new InvalidFieldException("letters", "or a filter (group, cause, q) or all=true is required: specify exactly one of them");
        }
        requireNotBlank("group", group);
        requireNotBlank("cause", cause);
        requireNotBlank("q", q);
        return letters != null ? places() : new LetterSelection(null, filter, cursor("from", from, LetterCursor.START), cursor("until", until, null));
    }

    /** An empty variable in a script must not widen the filter. */
    private static void requireNotBlank(String field, String text) {
        if (text != null && text.isBlank()) {
            throw new InvalidFieldException(field, "must not be empty. Omit it to select all");
        }
    }

    private LetterSelection places() {
        if (from != null || until != null) {
            throw new InvalidFieldException(from != null ? "from" : "until", "cannot be combined with letters");
        }
        if (letters.isEmpty() || letters.size() > MAX_PLACES) {
            throw new InvalidFieldException("letters", "must have 1 to " + MAX_PLACES + " entries");
        }
        if (!letters.stream().allMatch(DeadLetterSelectionInput::isValid)) {
            throw new InvalidFieldException("letters", "must have a partition and an offset of at least 0 in each entry");
        }
        return LetterSelection.of(letters.stream().map(each -> new Place(each.partition, each.offset)).toList());
    }

    private static boolean isValid(DeadLetterPlaceInput place) {
        return place != null && place.partition != null && place.offset != null && place.partition >= 0 && place.offset >= 0;
    }

    /** @param text null if the field or parameter is absent */
    public static LetterCursor cursor(String field, String text, LetterCursor absent) {
        return text == null ? absent : LetterCursor.parse(text)
                .orElseThrow(() -> new InvalidFieldException(field, "must be a cursor from a response, such as 0:12,1:7"));
    }
}
