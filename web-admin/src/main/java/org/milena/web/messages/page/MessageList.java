package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import org.milena.broker.api.operation.OperationException;
import org.milena.records.BusyException;
import org.milena.records.Message;
import org.milena.records.Search;
import org.milena.records.SearchQuery;
import org.milena.records.Tail;
import org.milena.records.content.Content;
import org.milena.records.filter.ExpressionException;
import org.milena.web.live.Refresh;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The messages that the page's address asks for. A search that takes longer goes on when the page is left; whoever comes back to the address sees
 * what it has found meanwhile. One that was quick is done anew, so that loading the page again shows what is new.
 */
@Named
@RequestScoped
public class MessageList {

    private static final String TEXTS = "Messages";
    private static final List<String> STARTS = List.of("newest", "oldest", "offset", "time", SearchParameters.LIVE);

    /** The page waits so long for a search before it shows how far it is. */
    private static final long PATIENCE_MS = 1500;
    private static final long LONG_MS = 3000;
    private static final int KEY_LENGTH = 80;
    private static final int VALUE_LENGTH = 300;

    @Inject
    private CurrentUser me;

    @Inject
    private MessageServices services;

    @Inject
    private Refresh refresh;

    @Inject
    private ListParameters parameters;

    private final SearchParameters asked = new SearchParameters(Faces::getRequestParameter);
    private Search search;
    private Tail.View tail;
    private List<Message> messages = List.of();
    private String problem;
    private ExpressionException mistake;

    /** A message in the list. */
    public record Row(Message message, String place, String key, String value, boolean open) {
    }

    @PostConstruct
    void load() {
        if (getTopic().isEmpty()) {
            return;
        }
        if (!me.isReader()) {
            problem = Texts.of(TEXTS, "reader.missing");
            return;
        }
        try {
            SearchQuery query = asked.query();
            if (asked.isLive()) {
                tail = services.tails().follow(me.caller(), query).look();
                messages = tail.messages();
            } else {
                search = search(query);
                messages = search.messages();
            }
        } catch (ExpressionException e) {
            mistake = e;
        } catch (IllegalArgumentException | BusyException | OperationException e) {
            problem = e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Search search(SearchQuery query) throws ExpressionException, InterruptedException {
        Search known = services.searches().find(me.getName(), query).orElse(null);
        if (known != null && (!known.state().isEnd() || refresh.isAsked() || parameters.getPage() > 1 || !asked.text("show").isEmpty()
                || isKept(known) && !known.id().equals(asked.text("again")))) {
            return known;
        }
        Search started = services.searches().start(me.caller(), query);
        started.await(PATIENCE_MS);
        return started;
    }

    private static boolean isKept(Search search) {
        return search.state() == Search.State.CANCELLED || search.duration().toMillis() > LONG_MS;
    }

    public String getTopic() {
        return asked.text("topic");
    }

    /** What the address says of a field of the search. */
    public String asked(String name) {
        return asked.text(name);
    }

    public String time(String name) {
        return asked.localTime(name);
    }

    /** The fields that are not always shown. */
    public boolean isDetailed() {
        return List.of("partition", "until", "key", "value", "header", "expression").stream().anyMatch(name -> !asked.text(name).isEmpty());
    }

    public boolean isLive() {
        return asked.isLive();
    }

    /** Where a search can begin. */
    public List<String> getStarts() {
        return STARTS;
    }

    public String getStart() {
        return STARTS.contains(asked.text("from")) ? asked.text("from") : STARTS.get(0);
    }

    public boolean isSearch() {
        return search != null;
    }

    /** 0 to 100. */
    public int getPercent() {
        return search.progress().percent();
    }

    public boolean isRunning() {
        return search != null && !search.state().isEnd();
    }

    /** How far the search is, or what it took. */
    public String getSummary() {
        Search.Progress progress = search.progress();
        if (progress.state() == Search.State.WAITING) {
            return Texts.of(TEXTS, "waiting", services.searches().place(search));
        }
        String key = switch (progress.state()) {
            case RUNNING -> "searching";
            case CANCELLED -> "cancelled";
            default -> search.query().filter().isEmpty() ? "done.all" : "done";
        };
        return Texts.of(TEXTS, key, Format.count(progress.found()), Format.count(progress.records()), Format.bytes(progress.bytes()),
                Format.duration(search.duration().toMillis()), Format.time(search.started()));
    }

    /** What a reader should know besides. */
    public List<String> getRemarks() {
        List<String> remarks = new ArrayList<>();
        if (tail != null) {
            remark(remarks, tail.skipped(), "skipped");
            remark(remarks, tail.unavailable(), "unavailable");
        }
        if (search != null) {
            Search.Progress progress = search.progress();
            remarks.addAll(progress.problems());
            remark(remarks, progress.shortened() ? progress.found() : 0, "shortened");
            remark(remarks, progress.heldBack(), "held.back");
            if (progress.failures() > 0) {
                remarks.add(Texts.of(TEXTS, "failures", Format.count(progress.failures()), progress.firstFailure()));
            }
        }
        return remarks;
    }

    private static void remark(List<String> remarks, long count, String key) {
        if (count > 0) {
            remarks.add(Texts.of(TEXTS, key, Format.count(count)));
        }
    }

    /** What to do when nothing was found. */
    public String getEmptyText() {
        return isLive() ? Texts.of(TEXTS, "empty.live") : search == null ? ""
                : Texts.of(TEXTS, search.query().filter().isEmpty() ? "empty" : "empty.filter");
    }

    /** The number of a search that is shown as it was: a new one is to be another. */
    public String getAgain() {
        return search != null && search.state().isEnd() && isKept(search) ? search.id() : "";
    }

    /** Why nothing is searched; null when all is well. */
    public String getProblem() {
        return problem;
    }

    /** What is wrong with the expression; null when nothing is. */
    public ExpressionException getMistake() {
        return mistake;
    }

    /** The expression's line, and below it a mark where the mistake is. */
    public String getMistakeShown() {
        String line = asked.text("expression").lines().skip(mistake.line() - 1L).findFirst().orElse("");
        return line + "\n" + " ".repeat(Math.min(line.length(), mistake.column() - 1)) + "^";
    }

    public int getTotal() {
        return messages.size();
    }

    /** Those of this page of the list. */
    public List<Row> getRows() {
        int from = Math.min(messages.size(), parameters.getFrom());
        String open = asked.text("show");
        return messages.subList(from, Math.min(messages.size(), from + parameters.getSize())).stream().map(message -> {
            String place = message.partition() + ":" + message.stored().offset();
            return new Row(message, place, services.reader().preview(Content.ofKey(message.stored()), KEY_LENGTH),
                    services.reader().preview(Content.ofValue(message.stored()), VALUE_LENGTH), place.equals(open));
        }).toList();
    }

    /** The file of what was found has the page's own parameters. */
    public String file(String ending) {
        String query = new CurrentUrl().with("show", null);
        int parameters = query.indexOf('?');
        return Faces.getRequestContextPath() + "/messages." + ending + (parameters < 0 ? "" : query.substring(parameters));
    }

    public void cancel() {
        if (search != null) {
            search.cancel();
        }
        Faces.redirect(Faces.getRequestContextPath() + "/messages?" + Faces.getRequestQueryString());
    }
}
