package org.milena.web.brokers;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.BalancePlan;
import org.milena.broker.api.operation.BrokerOperations.Move;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * Previews, starts, lists and cancels the reassignments that balance the partitions or drain brokers (move all replicas off them). A {@link Move} is
 * the reassignment of one partition.
 */
@Named
@RequestScoped
public class BalancePage {

    /** The maximum number of rows in a table. The REST API returns all reassignments. */
    private static final int MAX_ROWS = 100;

    @EJB
    private BrokerOperations brokers;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    /** The reassignments in progress; null until loaded. */
    private List<Move> moves;
    private BalancePlan plan;
    private String problem;

    /** Loads the reassignments in progress first, so that they are shown even if no plan can be made, for example while a broker is offline. */
    private void load() {
        if (moves != null) {
            return;
        }
        moves = List.of();
        try {
            moves = Await.result(brokers.moves(me.caller()));
            plan = Await.result(brokers.planBalance(me.caller(), brokersToDrain()));
        } catch (OperationException | InputException e) {
            problem = e.getMessage();
        }
    }

    /** Returns the ids of the brokers to drain, as the user entered them in the request parameter {@code empty}. */
    public String getEmptied() {
        String input = Faces.getRequestParameter("empty");
        return input == null ? "" : input.strip();
    }

    private Set<Integer> brokersToDrain() {
        return brokerIds(getEmptied());
    }

    /** Parses broker ids that are separated by commas or spaces. */
    static Set<Integer> brokerIds(String input) {
        try {
            return Stream.of(input.split("[,\\s]+")).filter(id -> !id.isEmpty()).map(Integer::valueOf).collect(Collectors.toSet());
        } catch (NumberFormatException e) {
            throw new InputException(Texts.of("Brokers", "empty.wrong", input));
        }
    }

    /** Returns the reassignments in progress. */
    public List<Move> getMoves() {
        load();
        return moves;
    }

    /** Returns the total number of bytes that the reassignments in progress copy. */
    public long getBytes() {
        return getMoves().stream().mapToLong(Move::bytes).sum();
    }

    public long getCopiedBytes() {
        return getMoves().stream().mapToLong(Move::copiedBytes).sum();
    }

    /** Returns the proposed reassignments, or null if no plan could be made; {@link #getProblem} then returns the error message. */
    public BalancePlan getPlan() {
        load();
        return plan;
    }

    public String getProblem() {
        load();
        return problem;
    }

    /**
     * Returns a hash of the displayed plan. The form submits the hash as the parameter {@code plan}, so that {@link #start} can detect that the plan
     * has changed. Partition sizes are not hashed, because they change with every message.
     */
    public String getFingerprint() {
        return getPlan() == null ? "" : fingerprint(plan.moves());
    }

    static String fingerprint(List<Move> planned) {
        return UUID.nameUUIDFromBytes(planned.stream().map(move -> move.topic() + " " + move.partition() + move.from() + move.to())
                .collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the first {@value #MAX_ROWS} reassignments, for display in a table. */
    public List<Move> first(List<Move> reassignments) {
        return reassignments.subList(0, Math.min(MAX_ROWS, reassignments.size()));
    }

    /** Formats the replicas before and after a reassignment, such as {@code 1,2 → 1,3}. */
    public String way(Move move) {
        return change(joinIds(move.from()), joinIds(move.to()));
    }

    private static String joinIds(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Formats a value as {@code before → after}, or as a single value if it does not change. */
    public String change(String before, String after) {
        return before.equals(after) ? before : before + " → " + after;
    }

    /** Starts the reassignments. The request is rejected if the current plan differs from the one that the page showed. */
    public void start() {
        if (!fingerprint(Await.result(brokers.planBalance(me.caller(), brokersToDrain())).moves()).equals(Faces.getRequestParameter("plan"))) {
            throw new InputException(Texts.of("Brokers", "balance.changed"));
        }
        BalancePlan started = Await.result(brokers.balance(me.caller(), brokersToDrain()));
        notices.addAndRedirect(Texts.of("Brokers", "balance.started", Format.count(started.moves().size())),
                getEmptied().isEmpty() ? CurrentUrl.of("balance") : CurrentUrl.of("balance", "empty", getEmptied()));
    }

    public void cancel() {
        List<Move> cancelled = Await.result(brokers.cancelMoves(me.caller()));
        notices.addAndRedirect(Texts.of("Brokers", "moves.cancelled", Format.count(cancelled.size())), CurrentUrl.of("balance"));
    }
}
