package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.Message;
import org.milena.records.content.Content;
import org.milena.records.content.Format;
import org.milena.records.content.Shown;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Answers;
import org.milena.web.page.CurrentUrl;
import org.omnifaces.util.Faces;

/** The message that is shown in full: {@code show=PARTITION:OFFSET} in the address. It needs no search, so that its address can be sent to others. */
@Named
@RequestScoped
public class OpenMessage {

    /** More than this is for a download. */
    private static final int MAX_LENGTH = 200_000;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private MessageServices services;

    private Message message;
    private String problem;

    /**
     * A part of the message.
     *
     * @param cut only the beginning is shown
     */
    public record Part(Shown shown, int size, boolean cut) {
    }

    /** A header. */
    public record HeaderRow(String name, Part value) {
    }

    @PostConstruct
    void load() {
        String topic = Faces.getRequestParameter("topic");
        String place = Faces.getRequestParameter("show");
        if (topic == null || place == null || !place.matches("\\d{1,7}:\\d{1,18}")) {
            return;
        }
        int colon = place.indexOf(':');
        try {
            message = find(topic, Integer.parseInt(place.substring(0, colon)), Long.parseLong(place.substring(colon + 1)));
        } catch (OperationException e) {
            problem = e.getMessage();
        }
    }

    private Message find(String topic, int partition, long offset) {
        List<StoredRecord> found = Answers.of(records.read(me.caller(), new RecordQuery(topic, partition, offset, 1, false))).records();
        return found.isEmpty() || found.get(0).offset() != offset ? null : new Message(partition, found.get(0));
    }

    public boolean isAsked() {
        String place = Faces.getRequestParameter("show");
        return place != null && !place.isEmpty();
    }

    /** Null when it does not exist any more. */
    public Message getMessage() {
        return message;
    }

    public String getProblem() {
        return problem;
    }

    /** The form that sends it again. */
    public String getAgain() {
        return CurrentUrl.of("new-message", "topic", Faces.getRequestParameter("topic"), "show", Faces.getRequestParameter("show"));
    }

    /** The formats to choose from: {@code as=} in the address. */
    public List<String> getFormats() {
        return Arrays.stream(Format.values()).filter(format -> format != Format.SCHEMA || services.reader().hasRegistry())
                .map(format -> format.name().toLowerCase(Locale.ROOT)).toList();
    }

    public String getFormat() {
        String wanted = Faces.getRequestParameter("as");
        return wanted != null && getFormats().contains(wanted) ? wanted : "auto";
    }

    public Part getKey() {
        return part(Content.ofKey(message.stored()));
    }

    public Part getValue() {
        return part(Content.ofValue(message.stored()));
    }

    public List<HeaderRow> getHeaders() {
        return message.stored().headers().stream().map(header -> new HeaderRow(header.name(), part(Content.of(header)))).toList();
    }

    private Part part(Content content) {
        Shown shown = services.reader().show(content, Format.valueOf(getFormat().toUpperCase(Locale.ROOT)));
        boolean cut = content.isCut() || shown.text() != null && shown.text().length() > MAX_LENGTH;
        return new Part(shown.text() != null && shown.text().length() > MAX_LENGTH
                ? new Shown(shown.format(), shown.text().substring(0, MAX_LENGTH), shown.schema(), shown.problem()) : shown, content.size(), cut);
    }
}
