package org.milena.web.messages.page;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.content.Format;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Times;
import org.omnifaces.util.Faces;

/** The search form of the message list. Its state is the page's URL, so that a link reproduces the search. */
@Named
@RequestScoped
public class SearchForm {

    @EJB
    private TopicOperations topics;

    @Inject
    private CurrentUser me;

    private final SearchParameters parameters = new SearchParameters(Faces::getRequestParameter, Instant.now());

    /**
     * Fails if the topic does not exist. Redirects local and relative times to UTC, so that the URL means the same search on the next page and
     * for a colleague in another time zone.
     */
    public void load() {
        if (getTopic().isEmpty()) {
            return;
        }
        Await.result(topics.describe(me.caller(), getTopic()));
        String since = inUtc("since");
        String until = inUtc("until");
        if (!since.equals(text("since")) || !until.equals(text("until"))) {
            Faces.redirect(link("since", since, "until", until));
        }
    }

    private String inUtc(String name) {
        Instant time = validTime(name);
        return time == null ? text(name) : time.toString();
    }

    /** Null for an absent or invalid time. {@link MessageList} reports the error, and the field keeps what was typed. */
    private Instant validTime(String name) {
        try {
            return parameters.time(name);
        } catch (InputException e) {
            return null;
        }
    }

    SearchParameters parameters() {
        return parameters;
    }

    /** This page's URL with changed parameters, given as alternating names and values. */
    String link(String... changes) {
        return CurrentUrl.of("messages", parameters.with(changes));
    }

    /** This page's URL with one parameter changed. */
    public String with(String name, String value) {
        return link(name, value);
    }

    /** The URL of the export with this file extension. */
    public String export(String extension) {
        return CurrentUrl.of("messages." + extension, parameters.with("show", "", "page", ""));
    }

    public String getTopic() {
        return text("topic");
    }

    public String text(String name) {
        return parameters.text(name);
    }

    /** The value of a time field, in the reader's time zone. */
    public String time(String name) {
        Instant time = validTime(name);
        if (time == null) {
            return text(name);
        }
        return time.getNano() == 0 ? Times.forInput(time) : time.atZone(Times.zone()).toOffsetDateTime().toString();
    }

    /** Whether one of the folded fields is in use. */
    public boolean isDetailed() {
        return Stream.of("until", "key", "value", "header", "expression", "keyFormat", "valueFormat").anyMatch(name -> !text(name).isEmpty());
    }

    public boolean isLive() {
        return parameters.isLive();
    }

    public List<String> getStarts() {
        return SearchParameters.STARTS;
    }

    public List<String> getFormats() {
        return Arrays.stream(Format.values()).map(SearchParameters::formatName).toList();
    }
}
