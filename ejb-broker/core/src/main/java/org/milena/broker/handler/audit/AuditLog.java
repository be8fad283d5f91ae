package org.milena.broker.handler.audit;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.operation.Caller;

/**
 * Logs a line for each request that changed something or was denied a change: the operation, the principal, its address and the result. For example:
 *
 * <pre>DeleteTopics by User:ANONYMOUS from 127.0.0.1 through PLAINTEXT, client "adminclient-3": done "orders", "bills"</pre>
 *
 * Each changed resource is also passed to the audit trail, the stored and searchable form of this log, with its previous value if that is known.
 */
public final class AuditLog {

    /** The logger name of the audit lines, which are logged at level INFO. */
    public static final String CATEGORY = "org.milena.audit";

    /** A request that names more resources is logged in several lines. */
    private static final int MAX_OUTCOMES_PER_LINE = 100;

    private static final Logger LOG = System.getLogger(CATEGORY);

    /** Client-supplied text in an entry of the audit trail is truncated to these lengths. */
    private static final int MAX_SUBJECT_LENGTH = 600;
    private static final int MAX_VALUE_LENGTH = 10_000;

    private final ProduceSummaries produceSummaries = new ProduceSummaries();
    private final PreviousState previousState;
    private final Consumer<List<AuditedChange>> trail;

    /** Creates an audit log that only logs lines, without an audit trail. */
    public AuditLog() {
        this(PreviousState.UNKNOWN, changes -> { });
    }

    /** @param trail receives the entries for the audit trail; it is called on any thread and must not block */
    public AuditLog(PreviousState previousState, Consumer<List<AuditedChange>> trail) {
        this.previousState = previousState;
        this.trail = trail;
    }

    /** Captures the changes that a request asks for and the values that they will replace. Must be called before the request is handled. */
    public <Q, R> AuditedRequest<R> begin(String api, Audit<Q, R> audit, Q request) {
        return audit.read(api, request, previousState);
    }

    /**
     * Writes the outcomes of a request to the log and the audit trail, except for coordinator errors after which the client retries.
     *
     * <p>Produce requests are audited only if they come from inside the server, such as from the console. When a user produces in bulk there,
     * most outcomes are added to a summary instead, which {@link #summarizeProducedRecords} writes later.
     */
    public void record(Requester requester, AuditedRequest<?> request, List<Outcome> allOutcomes) {
        boolean produce = request.operation().equals(ApiKeys.PRODUCE.name);
        List<Outcome> outcomes = new ArrayList<>();
        for (Outcome outcome : allOutcomes) {
            if (outcome.willBeRetried()) {
                continue;
            }
            boolean isSummarized = produce && produceSummaries.addToSummary(requester, outcome);
            if (!isSummarized) {
                outcomes.add(outcome);
            }
        }
        if (outcomes.isEmpty()) {
            return;
        }
        log(requester, request.operation(), outcomes);
        Instant now = Instant.now();
        request.before().exceptionally(unknown -> Map.of()).thenAccept(before -> trail.accept(outcomes.stream().map(outcome ->
                toEntry(now, requester, request.operation(), outcome, before.getOrDefault(outcome.name(), outcome.before()))).toList()));
    }

    /** Records summary entries for the produced records that {@link ProduceSummaries} has counted since the last call. */
    public void summarizeProducedRecords() {
        for (ProduceSummaries.Summary summary : produceSummaries.endPeriod()) {
            log(summary.requester(), ApiKeys.PRODUCE.name, List.of(summary.outcome()));
            trail.accept(List.of(toEntry(Instant.now(), summary.requester(), ApiKeys.PRODUCE.name, summary.outcome(), null)));
        }
    }

    /** The entry's id is 0 until the store assigns one. */
    private static AuditedChange toEntry(Instant now, Requester requester, String operation, Outcome outcome, String before) {
        RequestedChange change = outcome.change();
        return new AuditedChange(new Entry(0, now, LogSanitizer.sanitize(requester.principal().getName()), requester.address().getHostAddress(),
                LogSanitizer.sanitize(requester.listener()), operation,
                LogSanitizer.sanitize(outcome.name() + change.subjectSuffix(), MAX_SUBJECT_LENGTH),
                before == null ? null : LogSanitizer.sanitize(before, MAX_VALUE_LENGTH),
                change.newValue() == null ? null : LogSanitizer.sanitize(change.newValue(), MAX_VALUE_LENGTH), outcome.result()), change.topic(),
                change.group());
    }

    /**
     * Records a change that was not made by a Kafka request, such as a change to a user.
     *
     * @param after the requested value, or null if there is none; must not contain a secret
     */
    public void record(Caller caller, String operation, String subject, String before, String after, String result) {
        String origin = caller.origin().name().toLowerCase(Locale.ROOT);
        String address = caller.address() == null ? "" : LogSanitizer.sanitize(caller.address());
        String from = address.isEmpty() ? "" : " from " + address;
        LOG.log(Level.INFO, operation + " by User:" + LogSanitizer.sanitize(caller.name()) + from + " through " + origin + ": " + result + " "
                + LogSanitizer.quoted(subject));
        trail.accept(List.of(new AuditedChange(new Entry(0, Instant.now(), LogSanitizer.sanitize(caller.name()), address, origin, operation,
                LogSanitizer.sanitize(subject, MAX_SUBJECT_LENGTH), before == null ? null : LogSanitizer.sanitize(before, MAX_VALUE_LENGTH),
                after == null ? null : LogSanitizer.sanitize(after, MAX_VALUE_LENGTH), result), null, null)));
    }

    private static void log(Requester requester, String operation, List<Outcome> outcomes) {
        for (int from = 0; from < outcomes.size(); from += MAX_OUTCOMES_PER_LINE) {
            StringBuilder line = new StringBuilder(operation).append(" by ").append(LogSanitizer.sanitize(requester.principal().toString()))
                    .append(" from ").append(requester.address().getHostAddress()).append(" through ")
                    .append(LogSanitizer.sanitize(requester.listener()));
            if (requester.clientId() != null) {
                line.append(", client ").append(LogSanitizer.quoted(requester.clientId()));
            }
            line.append(": ").append(format(outcomes.subList(from, Math.min(outcomes.size(), from + MAX_OUTCOMES_PER_LINE))));
            LOG.log(Level.INFO, line.toString());
        }
    }

    /** Formats the outcomes for a log line. A result is printed once for consecutive outcomes that share it. */
    private static String format(List<Outcome> outcomes) {
        StringBuilder text = new StringBuilder();
        IntStream.range(0, outcomes.size()).forEach(i -> {
            Outcome outcome = outcomes.get(i);
            boolean sameResult = i > 0 && outcomes.get(i - 1).result().equals(outcome.result());
            text.append(sameResult ? ", " : (i > 0 ? "; " : "") + outcome.result() + " ").append(LogSanitizer.quoted(outcome.description()));
        });
        return text.toString();
    }
}
