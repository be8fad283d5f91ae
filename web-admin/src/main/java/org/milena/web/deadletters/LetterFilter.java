package org.milena.web.deadletters;

import java.util.Objects;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;
import org.milena.records.filter.Filter;
import org.milena.records.filter.RecordMatcher;
import org.milena.records.filter.Skipped;

/**
 * Selects dead letters. An empty text, or null, disables its condition.
 *
 * @param group the group that failed
 * @param cause a {@link DeadLetter#causeName}
 * @param text  what the key, the decoded value or the value of a header must contain, in any case
 */
public record LetterFilter(String group, String cause, String text) {

    public static final LetterFilter NONE = new LetterFilter("", "", "");

    public LetterFilter {
        group = Objects.requireNonNullElse(group, "");
        cause = Objects.requireNonNullElse(cause, "");
        text = Objects.requireNonNullElse(text, "").strip();
    }

    /** Applies the conditions other than the text. */
    boolean admits(String letterGroup, String letterCause) {
        return (group.isEmpty() || group.equals(letterGroup)) && (cause.isEmpty() || cause.equals(letterCause));
    }

    /** @param reader decodes the topic's keys and values */
    Matcher matcher(ContentReader reader) {
        try {
            return new Matcher(this, new RecordMatcher(new Filter("", "", "", text, ""), reader, () -> false));
        } catch (ExpressionException e) {
            throw new IllegalStateException("A filter without an expression was refused", e);
        }
    }

    /** A filter for one scan. Not thread-safe. */
    record Matcher(LetterFilter filter, RecordMatcher records) {

        boolean matches(DeadLetter letter) {
            return filter.admits(letter.group(), letter.causeName()) && records.matches(letter.partition(), searchable(letter.record()));
        }

        /** Every dead letter has header names with words such as "topic" and "message", so a filter by one would close them all. */
        private static StoredRecord searchable(StoredRecord record) {
            return new StoredRecord(record.offset(), record.timestamp(), record.key(), record.keyBytes(), record.value(), record.valueBytes(),
                    record.headers().stream().map(header -> new Header("", header.value())).toList());
        }

        /** The number of rejected dead letters that were too large or too binary to be searched completely. */
        long unsearched() {
            return records.skipped().stream().mapToLong(Skipped::count).sum();
        }
    }
}
