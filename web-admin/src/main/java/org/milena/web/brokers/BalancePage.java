package org.milena.web.brokers;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.BalancePlan;
import org.milena.broker.api.operation.BrokerOperations.Move;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Answers;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** Shows the partitions that are moving, and those that would move for an even share or to empty a broker; begins and cancels moves. */
@Named
@RequestScoped
public class BalancePage {

    /** A table has at most so many moves. The REST API tells all. */
    private static final int ROWS = 100;

    @EJB
    private BrokerOperations brokers;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    /** Null until the brokers have been asked. */
    private List<Move> moves;
    private BalancePlan plan;
    private String problem;

    /** Moves are shown also where nothing can be suggested, as while a broker is away. */
    private void load() {
        if (moves != null) {
            return;
        }
        moves = List.of();
        try {
            moves = Answers.of(brokers.moves(me.caller()));
            plan = Answers.of(brokers.planBalance(me.caller(), leaving()));
        } catch (OperationException | InputException e) {
            problem = e.getMessage();
        }
    }

    /** What the address says of a broker to empty. */
    public String getEmptied() {
        String asked = Faces.getRequestParameter("empty");
        return asked == null ? "" : asked.strip();
    }

    private Set<Integer> leaving() {
        if (getEmptied().isEmpty()) {
            return Set.of();
        }
        try {
            return Set.of(Integer.valueOf(getEmptied()));
        } catch (NumberFormatException e) {
            throw new InputException(Texts.of("Brokers", "empty.wrong", getEmptied()));
        }
    }

    public List<Move> getMoves() {
        load();
        return moves;
    }

    public long getBytes() {
        return getMoves().stream().mapToLong(Move::bytes).sum();
    }

    public long getCopiedBytes() {
        return getMoves().stream().mapToLong(Move::copiedBytes).sum();
    }

    /** Null where there is a {@link #getProblem}. */
    public BalancePlan getPlan() {
        load();
        return plan;
    }

    public String getProblem() {
        load();
        return problem;
    }

    public List<Move> first(List<Move> all) {
        return all.subList(0, Math.min(ROWS, all.size()));
    }

    public String way(Move move) {
        return change(listed(move.from()), listed(move.to()));
    }

    private static String listed(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    public String change(String before, String after) {
        return before.equals(after) ? before : before + " → " + after;
    }

    public void start() {
        BalancePlan started = Answers.of(brokers.balance(me.caller(), leaving()));
        notices.done(Texts.of("Brokers", "balance.started", Format.count(started.moves().size())),
                getEmptied().isEmpty() ? CurrentUrl.of("balance") : CurrentUrl.of("balance", "empty", getEmptied()));
    }

    public void cancel() {
        List<Move> cancelled = Answers.of(brokers.cancelMoves(me.caller()));
        notices.done(Texts.of("Brokers", "moves.cancelled", Format.count(cancelled.size())), CurrentUrl.of("balance"));
    }
}
