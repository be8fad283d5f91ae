package org.milena.broker.handler.audit;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.protocol.message.MessageLimits;

/**
 * Converts a split transaction to an entry of the audit trail and back. The subject is the Xid, and the new value is one readable line:
 *
 * <pre>committed | time: 2026-12-31T10:00:00Z | server: web-1 | source: Orders.paid | records: orders-3 at offset 17 | cause: …</pre>
 *
 * Later releases read these entries, so the line must keep its form.
 */
public final class SplitEntries {

    public static final String OPERATION = "ReportSplitTransaction";

    private static final String COMMITTED = "committed";
    private static final String FORMAT = "%s | time: %s | server: %s | source: %s | records: %s | cause: %s";
    private static final Pattern LINE = Pattern.compile("(?<outcome>[^|]*) \\| time: (?<time>[^|]*) \\| server: (?<server>[^|]*)"
            + " \\| source: (?<source>[^|]*) \\| records: (?<records>[^|]*) \\| cause: (?<cause>.*)");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    private SplitEntries() {
    }

    /** Truncates and escapes the client's texts. The entry's id is 0 until the store assigns one. */
    public static Entry toEntry(Requester requester, Split split) {
        String line = FORMAT.formatted(split.committed() ? COMMITTED
                : "rolled back", split.time(), field(split.server(), MessageLimits.XA_NAME_CHARS),
                field(split.source(), MessageLimits.XA_NAME_CHARS), field(split.records(), MessageLimits.TEXT_CHARS),
                oneLine(split.cause(), MessageLimits.TEXT_CHARS));
        String xid = split.xid().isBlank() ? "unknown" : oneLine(split.xid(), MessageLimits.XA_NAME_CHARS);
        return new Entry(0, split.reportedAt(), LogSanitizer.sanitize(requester.principal().getName()), requester.address().getHostAddress(),
                LogSanitizer.sanitize(requester.listener()), OPERATION, xid, null, line, "done");
    }

    /** Returns empty for an entry of another operation. */
    public static Optional<Split> toSplit(Entry entry) {
        if (!entry.operation().equals(OPERATION) || entry.after() == null) {
            return Optional.empty();
        }
        Matcher line = LINE.matcher(entry.after());
        if (!line.matches()) {
            return Optional.empty();
        }
        return Optional.of(new Split(Instant.parse(line.group("time")), entry.at(), line.group("server"), entry.subject(),
                line.group("outcome").equals(COMMITTED), line.group("source"), line.group("records"), line.group("cause")));
    }

    private static String field(String text, int maxLength) {
        return oneLine(text, maxLength).replace("|", "\\u007c");
    }

    private static String oneLine(String text, int maxLength) {
        return LogSanitizer.sanitize(WHITESPACE.matcher(text).replaceAll(" "), maxLength);
    }
}
