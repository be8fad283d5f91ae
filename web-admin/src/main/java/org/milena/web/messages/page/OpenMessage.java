package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.Message;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.DecodedContent;
import org.milena.records.content.Format;
import org.milena.records.content.PlainText;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.JmsRecord;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/**
 * The message that the message browser shows in detail, selected by the URL parameter {@code show=PARTITION:OFFSET}. The message is fetched without
 * a search, so that its URL is a permanent link.
 */
@Named
@RequestScoped
public class OpenMessage {

    private static final int MAX_SHOWN_LENGTH = 200_000;
    private static final Pattern ID = Pattern.compile("(\\d{1,7}):(\\d{1,18})");

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private MessageServices services;

    @Inject
    private SearchForm form;

    private Message message;
    private String problem;
    private Part key;
    private Part value;
    private List<HeaderRow> headers;

    /**
     * The key or the value.
     *
     * @param text     the text to display; null for null content
     * @param format   the name of the format in which the content was decoded
     * @param original the text to copy, as Base64 of its UTF-8 bytes, because HTML cannot carry every character
     * @param warnings why the text is incomplete or not in the requested format
     * @param branches for Avro content, the type that each union has, as display text with one union per line; otherwise ""
     */
    public record Part(String text, String format, boolean json, String schema, int size, String original, List<String> warnings, String branches) {
    }

    @PostConstruct
    void load() {
        if (!isAsked()) {
            return;
        }
        try {
            Message found = find(form.text("show"));
            key = part(Content.ofKey(found.stored()), form.parameters().format("keyAs", "as", "keyFormat"));
            value = part(Content.ofValue(found.stored()), form.parameters().format("valueAs", "as", "valueFormat"));
            headers = HeaderRow.of(found.stored().headers(), services.reader(form.getTopic()), form.parameters().format("as"));
            message = found;
        } catch (OperationException | InputException e) {
            problem = e.getMessage();
        }
    }

    private Message find(String id) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            throw new InputException(Texts.of("Messages", "invalid.show", id));
        }
        int partition = Integer.parseInt(parts.group(1));
        long offset = Long.parseLong(parts.group(2));
        List<StoredRecord> found = Await.result(records.read(me.caller(),
                new RecordQuery(form.getTopic(), partition, offset, /* limit */ 1, /* committed */ false))).records();
        if (found.isEmpty() || found.get(0).offset() != offset) {
            throw new InputException(Texts.of("Messages", "open.missing", partition, offset));
        }
        return new Message(partition, found.get(0));
    }

    private Part part(Content content, Format format) {
        if (content.isNull()) {
            return new Part(null, null, false, null, -1, null, List.of(), "");
        }
        ContentReader reader = services.reader(form.getTopic());
        DecodedContent shown = reader.decodeForDisplay(content, format);
        List<String> warnings = new ArrayList<>();
        if (shown.problem() != null) {
            warnings.add(Texts.of("Messages", "open.undecoded", shown.problem()));
        }
        if (content.isTruncated()) {
            warnings.add(Texts.of("Messages", "open.truncated"));
        }
        if (shown.text().length() > MAX_SHOWN_LENGTH) {
            warnings.add(Texts.of("Messages", "open.shortened"));
        }
        String original = Base64.getEncoder().encodeToString(reader.originalText(content, format).getBytes(StandardCharsets.UTF_8));
        return new Part(PlainText.abbreviate(shown.text(), MAX_SHOWN_LENGTH, false), SearchParameters.formatName(shown.format()),
                shown.format().isJson(), shown.schema(), content.size(), original, warnings,
                shown.format() == Format.SCHEMA ? lines(reader.export(content).branches()) : "");
    }

    private static String lines(Map<String, String> branches) {
        StringJoiner lines = new StringJoiner("\n");
        branches.forEach((pointer, branch) -> lines.add(pointer.isEmpty() ? branch : pointer + ": " + branch));
        return PlainText.escapeInvisible(PlainText.abbreviate(lines.toString(), MAX_SHOWN_LENGTH, false));
    }

    /** Whether the URL selects a message. */
    public boolean isAsked() {
        return !form.text("show").isEmpty();
    }

    /** Returns the message, or null if it could not be loaded; {@link #getProblem} then returns the error message. */
    public Message getMessage() {
        return message;
    }

    public String getProblem() {
        return problem;
    }

    public Part getKey() {
        return key;
    }

    public Part getValue() {
        return value;
    }

    public List<HeaderRow> getHeaders() {
        return headers;
    }

    /** Empty unless the message is a JMS message. */
    public List<JmsRecord.Field> getJmsFields() {
        return JmsRecord.fields(message.stored());
    }

    public List<String> getJmsWarnings() {
        return JmsRecord.warnings(message.stored());
    }

    public boolean isHeadersTruncated() {
        return Content.hasTruncatedHeaders(message.stored());
    }

    /** Whether the console has read all bytes of the message. Only then can the message be resent. */
    public boolean isComplete() {
        return !Content.hasTruncatedPart(message.stored());
    }

    /** Returns the URL of the form that resends the message. */
    public String getResend() {
        return CurrentUrl.of("new-message", "topic", form.getTopic(), "show", message.id());
    }
}
