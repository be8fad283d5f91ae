package org.milena.broker.handler.audit;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.Audit;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.transaction.OperatorMessages;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.XaAdminSchemas;

/**
 * Writes a line of the log for each request that changed something, or was refused to: what, by whom, from where, and how it ended. For example
 *
 * <pre>DeleteTopics by User:ANONYMOUS from 127.0.0.1 through PLAINTEXT, client "adminclient-3": done "orders", "bills"</pre>
 *
 * Each thing that was changed is also handed to the audit trail, with what held before as far as that is known.
 */
public final class AuditLog implements Audit {

    /** Of the log, at level INFO. */
    public static final String CATEGORY = "org.milena.audit";

    /** A request may name very many things: then it has several lines. */
    private static final int NAMED_IN_A_LINE = 100;

    private static final Logger LOG = System.getLogger(CATEGORY);

    /** What a user can make as long as that, in an entry of the audit trail. */
    private static final int LONGEST_SUBJECT = 600;
    private static final int LONGEST_VALUE = 10_000;

    private final AuditedRequests requests = new AuditedRequests();
    private final FormerState former;
    private final Consumer<List<AuditedChange>> trail;

    /** Only the log. */
    public AuditLog() {
        this(FormerState.UNKNOWN, changes -> { });
    }

    /** @param trail is called on any thread, and must not block */
    public AuditLog(FormerState former, Consumer<List<AuditedChange>> trail) {
        this.former = former;
        this.trail = trail;
    }

    @Override
    public RequestContext watch(RequestContext context, ApiMessage request) {
        ApiKeys key = context.apiKey();
        if (key == null && request.apiKey() == PrivateApiKey.RESET_GROUP_OFFSETS.id() && context.member() < 0) {
            return new WatchedRequest(context, response -> record(new Request(context, AuditedOffsets.NAME,
                    CompletableFuture.completedFuture(AuditedOffsets.before(response))), AuditedOffsets.answered(request, response)),
                    error -> record(new Request(context, AuditedOffsets.NAME, FormerState.NOTHING),
                            AuditedOffsets.failed(request, Errors.forException(error))));
        }
        if (key != null ? !requests.contains(key, context.byOperator()) : request.apiKey() != PrivateApiKey.OPERATE_XA_BRANCHES.id()) {
            return context;
        }
        if (context.member() >= 0) { // another broker sends on what it has recorded itself
            return context;
        }
        Request audited = new Request(context, key == null ? name(request) : key.name, before(request));
        return new WatchedRequest(context,
                response -> record(audited, key == null ? answered(request, response) : requests.outcomes(key, request, response)),
                error -> record(audited, key == null ? all(request, Errors.forException(error).name())
                        : requests.outcomes(key, request, Errors.forException(error))));
    }

    /** What nobody can tell keeps no request from being served. */
    private CompletableFuture<Map<String, String>> before(ApiMessage request) {
        try {
            return former.before(request);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "The audit lacks what held before a change", e);
            return FormerState.NOTHING;
        }
    }

    /** @param before what held when the request came, by the names of things */
    private record Request(RequestContext context, String operation, CompletableFuture<Map<String, String>> before) {
    }

    private void record(Request request, List<Outcome> all) {
        List<Outcome> outcomes = all.stream().filter(outcome -> !outcome.comesAgain()).toList();
        if (outcomes.isEmpty()) {
            return;
        }
        write(request.context(), request.operation(), outcomes);
        Instant now = Instant.now();
        request.before().exceptionally(unknown -> Map.of()).thenAccept(before -> trail.accept(outcomes.stream().map(outcome ->
                change(now, request, outcome, before.get(outcome.name()))).toList()));
    }

    private static AuditedChange change(Instant now, Request request, Outcome outcome, String before) {
        RequestContext context = request.context();
        Intent intent = outcome.intent();
        return new AuditedChange(new Entry(0, now, OneLine.of(context.principal().getName()), context.clientAddress().getHostAddress(),
                OneLine.of(context.listenerName()), request.operation(), OneLine.of(outcome.name() + intent.owner(), LONGEST_SUBJECT),
                before == null ? null : OneLine.of(before, LONGEST_VALUE), intent.after() == null ? null : OneLine.of(intent.after(), LONGEST_VALUE),
                outcome.result()), intent.topic(), intent.group());
    }

    /**
     * Records a change that is no request to the broker: of users, for example.
     *
     * @param after what was asked for; null when there is nothing to tell. Never a secret
     */
    public void record(Caller caller, String operation, String subject, String before, String after, String result) {
        String origin = caller.origin().name().toLowerCase(Locale.ROOT);
        String address = caller.address() == null ? "" : OneLine.of(caller.address());
        String from = address.isEmpty() ? "" : " from " + address;
        LOG.log(Level.INFO, operation + " by User:" + OneLine.of(caller.name()) + from + " through " + origin + ": " + result + " "
                + OneLine.quoted(subject));
        trail.accept(List.of(new AuditedChange(new Entry(0, Instant.now(), OneLine.of(caller.name()), address, origin, operation,
                OneLine.of(subject, LONGEST_SUBJECT), before == null ? null : OneLine.of(before, LONGEST_VALUE),
                after == null ? null : OneLine.of(after, LONGEST_VALUE), result), null, null)));
    }

    // ---- an operator's decisions about XA branches

    private static String name(ApiMessage request) {
        XaAdminSchemas.Action action = OperatorMessages.action(((StructMessage) request).struct());
        return "XA " + (action == null ? "" : action.name().toLowerCase(Locale.ROOT));
    }

    private static List<Outcome> answered(ApiMessage request, ApiMessage response) {
        Struct answer = ((StructMessage) response).struct();
        XaAnswer whole = OperatorMessages.answer(answer);
        if (whole != XaAnswer.OK) {
            return all(request, whole.xaName());
        }
        return OperatorMessages.answers(answer).stream().filter(branch -> branch.state() < 0) // else it was only listed
                .map(branch -> new Outcome(name(branch.branch()), Intent.other(""),
                        branch.answer() == XaAnswer.OK ? Outcome.DONE : branch.answer().xaName())).toList();
    }

    /** The request names none when it asks for the list. */
    private static List<Outcome> all(ApiMessage request, String result) {
        return OperatorMessages.branches(((StructMessage) request).struct()).stream()
                .map(branch -> new Outcome(name(branch), Intent.other(""), result)).toList();
    }

    private static String name(BranchRequest branch) {
        return branch.xid() + " of " + branch.resourceManager();
    }

    // ---- the line

    private static void write(RequestContext context, String operation, List<Outcome> outcomes) {
        for (int from = 0; from < outcomes.size(); from += NAMED_IN_A_LINE) {
            StringBuilder line = new StringBuilder(operation).append(" by ").append(OneLine.of(context.principal().toString()))
                    .append(" from ").append(context.clientAddress().getHostAddress()).append(" through ").append(OneLine.of(context.listenerName()));
            if (!context.byOperator()) {
                line.append(", client ").append(OneLine.quoted(context.clientId()));
            }
            line.append(": ").append(inWords(outcomes.subList(from, Math.min(outcomes.size(), from + NAMED_IN_A_LINE))));
            LOG.log(Level.INFO, line.toString());
        }
    }

    /** A result is said once for those in a row that share it. */
    private static String inWords(List<Outcome> outcomes) {
        StringBuilder words = new StringBuilder();
        IntStream.range(0, outcomes.size()).forEach(i -> {
            Outcome outcome = outcomes.get(i);
            boolean same = i > 0 && outcomes.get(i - 1).result().equals(outcome.result());
            words.append(same ? ", " : (i > 0 ? "; " : "") + outcome.result() + " ").append(OneLine.quoted(outcome.what()));
        });
        return words.toString();
    }
}
