package org.milena.records.filter;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.DecodedContent;
import org.milena.records.content.Format;
import org.milena.records.filter.Skipped.Reason;

/** A compiled {@link Filter}. It counts the records that it rejected without being able to examine them fully. Not thread-safe. */
public final class RecordMatcher {

    private static final Pattern NAMED_HEADER = Pattern.compile("([^=]+?)(?:=|:\\s)(.*)", Pattern.DOTALL);

    private final Filter filter;
    private final ContentReader reader;
    /** The text conditions of the filter. Each of these four is null if its condition is empty. */
    private final TextSearch key;
    private final TextSearch value;
    private final TextSearch header;
    private final TextSearch anywhere;
    /** The name in a header condition of the form {@code name=text}; null if the condition names no header. */
    private final String headerName;
    /** The text in a header condition of the form {@code name=text}; null if there is none, in which case any value matches. */
    private final TextSearch headerValue;
    private final Expression expression;
    private final BooleanSupplier cancelled;
    private final Map<Reason, Skipped> skipped = new EnumMap<>(Reason.class);

    /** The reason why the current condition may have missed a match; null if it could examine all the data. */
    private Reason skipReason;
    private String skipDetail;

    /**
     * @param cancelled polled while an expression is evaluated. If it returns true, the evaluation is aborted, and the record does not count as
     *     skipped
     * @throws ExpressionException if the filter's expression is invalid
     */
    public RecordMatcher(Filter filter, ContentReader reader, BooleanSupplier cancelled) throws ExpressionException {
        this(filter, reader, cancelled, System::nanoTime);
    }

    /** @param nanoTime the clock for the time limit of an expression */
    public RecordMatcher(Filter filter, ContentReader reader, BooleanSupplier cancelled, LongSupplier nanoTime) throws ExpressionException {
        this.filter = filter;
        this.reader = reader;
        this.cancelled = cancelled;
        this.key = search(filter.key());
        this.value = search(filter.value());
        this.header = search(filter.header());
        this.anywhere = search(filter.text());
        Matcher named = NAMED_HEADER.matcher(filter.header());
        this.headerName = named.matches() ? TextSearch.fold(named.group(1).strip()) : null;
        this.headerValue = headerName == null ? null : search(named.group(2).strip());
        this.expression = filter.expression().isEmpty() ? null : new Expression(filter, reader, cancelled, nanoTime);
    }

    private static TextSearch search(String text) {
        return text.isEmpty() ? null : new TextSearch(text);
    }

    /** Returns whether the record meets all conditions. A rejected record that could not be fully examined is counted in {@link #skipped}. */
    public boolean matches(int partition, StoredRecord stored) {
        boolean matches = (key == null || checkCondition(() -> inKey(key, stored)))
                && (value == null || checkCondition(() -> inValue(value, stored)))
                && (header == null || checkCondition(() -> hasNamedHeader(stored) || inHeaders(header, stored)))
                && (anywhere == null || checkCondition(() -> inKey(anywhere, stored) || inValue(anywhere, stored) || inHeaders(anywhere, stored)))
                && (expression == null || checkCondition(() -> evaluate(partition, stored)));
        if (!matches && skipReason != null && !cancelled.getAsBoolean()) {
            skipped.merge(skipReason, new Skipped(skipReason, 1, partition, stored.offset(), skipDetail), (first, next) -> first.plusOne());
        }
        return matches;
    }

    /** Returns the records that were rejected without being fully examined, counted by reason. */
    public List<Skipped> skipped() {
        return List.copyOf(skipped.values());
    }

    /** Clears the skip reason first, so that only the condition that rejects the record determines whether it counts as skipped. */
    private boolean checkCondition(BooleanSupplier condition) {
        setSkipReason(null, null);
        return condition.getAsBoolean();
    }

    private void setSkipReason(Reason reason, String detail) {
        skipReason = reason;
        skipDetail = detail;
    }

    private boolean evaluate(int partition, StoredRecord stored) {
        if (Content.hasTruncatedPart(stored)) {
            setSkipReason(Reason.TRUNCATED, null);
        }
        try {
            return expression.matches(partition, stored);
        } catch (ExpressionException e) {
            if (skipReason == null) {
                setSkipReason(Reason.EXPRESSION, e.getMessage());
            }
            return false;
        }
    }

    private boolean inKey(TextSearch search, StoredRecord stored) {
        return inContent(search, Content.ofKey(stored), filter.keyFormat(), true);
    }

    private boolean inValue(TextSearch search, StoredRecord stored) {
        return inContent(search, Content.ofValue(stored), filter.valueFormat(), true);
    }

    private boolean hasNamedHeader(StoredRecord stored) {
        return headerName != null && stored.headers().stream().anyMatch(candidate -> TextSearch.fold(candidate.name()).equals(headerName)
                && (headerValue == null || inContent(headerValue, Content.of(candidate), Format.AUTO, false)));
    }

    private boolean inHeaders(TextSearch search, StoredRecord stored) {
        for (Header candidate : stored.headers()) {
            if (inContent(search, Content.of(candidate.name().getBytes(StandardCharsets.UTF_8)), Format.TEXT, false)
                    || inContent(search, Content.of(candidate), Format.AUTO, false)) {
                return true;
            }
        }
        if (Content.hasTruncatedHeaders(stored)) {
            setSkipReason(Reason.TRUNCATED, null);
        }
        return false;
    }

    /**
     * Returns whether the content contains the search text, either in its bytes or once decoded. Sets the skip reason if a match may have been
     * missed.
     *
     * @param reportBinary whether undecodable content counts as skipped; false for headers, which are often binary and have no format to select
     */
    private boolean inContent(TextSearch search, Content content, Format format, boolean reportBinary) {
        if (content.isNull()) {
            return false;
        }
        if (search.isInBytes(content.bytes())) {
            return true;
        }
        if (content.schemaHeader() != null || search.needsDecoding(content.bytes(), format)) {
            DecodedContent decoded = reader.decode(content, format);
            if (decoded.format() == Format.HEX ? search.isInHexOf(content.bytes()) : search.isInText(decoded.text())) {
                return true;
            }
            if (reportBinary && decoded.format() == Format.HEX && format != Format.HEX) {
                setSkipReason(Reason.UNDECODED, decoded.problem());
            }
        }
        if (content.isTruncated()) {
            setSkipReason(Reason.TRUNCATED, null);
        }
        return false;
    }
}
