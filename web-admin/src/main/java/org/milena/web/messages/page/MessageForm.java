package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.SentRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.content.Content;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.wire.RecordPart;
import org.milena.web.live.Refresh;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.HeaderLines;
import org.milena.web.messages.MessageSchemas;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The form that produces a message. With the parameter {@code show=PARTITION:OFFSET}, the form is prefilled from that message, so that submitting it
 * unedited produces the same bytes again.
 */
@Named
@RequestScoped
public class MessageForm {

    private static final String TEXTS = "Messages";

    @EJB
    private RecordOperations records;

    @EJB
    private TopicOperations topics;

    @Inject
    private CurrentUser me;

    @Inject
    private MessageServices services;

    @Inject
    private MessageSchemas schemas;

    @Inject
    private Notices notices;

    @Inject
    private Refresh refresh;

    /** The message to resend, if the URL names one. */
    @Inject
    private OpenMessage original;

    private final SchemaFields keySchema = new SchemaFields(RecordPart.KEY);
    private final SchemaFields valueSchema = new SchemaFields(RecordPart.VALUE);
    private String topic = "";
    private String partition = "";
    private Format keyFormat = Format.TEXT;
    private String key = "";
    private boolean emptyKey;
    private Format valueFormat = Format.TEXT;
    private String value = "";
    private boolean tombstone;
    private String headers = "";
    private String problem;

    @PostConstruct
    void fill() {
        topic = Faces.getRequestParameterMap().getOrDefault("topic", "");
        if (refresh.isAsked()) { // a background request from new-message.js, which only updates the preview of the headers
            headers = Faces.getRequestParameterMap().getOrDefault("headers", "");
            return;
        }
        if (Faces.isPostback()) {
            return;
        }
        if (!original.isAsked()) {
            keyFormat = suggestedFormat(RecordPart.KEY);
            valueFormat = suggestedFormat(RecordPart.VALUE);
            return;
        }
        if (original.getMessage() == null || !original.isComplete()) {
            problem = original.getMessage() == null ? original.getProblem() : Texts.of(TEXTS, "resend.truncated");
            return;
        }
        StoredRecord stored = original.getMessage().stored();
        partition = String.valueOf(original.getMessage().partition());
        String keyJson = keySchema.fill(topic, Content.ofKey(stored), schemas);
        keyFormat = keyJson != null ? Format.SCHEMA : ContentWriter.formatFor(stored.key());
        key = keyJson != null ? keyJson : ContentWriter.editableText(stored.key(), keyFormat);
        emptyKey = stored.keyBytes() == 0;
        String valueJson = valueSchema.fill(topic, Content.ofValue(stored), schemas);
        valueFormat = valueJson != null ? Format.SCHEMA : ContentWriter.formatFor(stored.value());
        value = valueJson != null ? valueJson : ContentWriter.editableText(stored.value(), valueFormat);
        tombstone = stored.value() == null;
        headers = HeaderLines.write(stored.headers());
    }

    private Format suggestedFormat(RecordPart part) {
        try {
            return !topic.isEmpty() && schemas.latest(part.subject(topic)).isPresent() ? Format.SCHEMA : Format.TEXT;
        } catch (RegistryClientException e) {
            problem = Texts.of(TEXTS, "produce.schema.unknown", e.getMessage());
            return Format.TEXT;
        }
    }

    /** Why the form could not be filled in, or null. */
    public String getProblem() {
        return problem;
    }

    /** Produces the message and redirects to the page that shows it. */
    public void send() {
        String name = topic.strip();
        if (name.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "invalid.topic"));
        }
        if (tombstone && !value.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "produce.tombstone.conflict"));
        }
        if (emptyKey && !key.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "produce.key.conflict"));
        }
        List<Header> sentHeaders = new ArrayList<>(HeaderLines.read(headers));
        byte[] keyBytes = emptyKey ? new byte[0] : key.isEmpty() ? null : encode(RecordPart.KEY, key, keyFormat, keySchema, sentHeaders);
        byte[] valueBytes = tombstone ? null : encode(RecordPart.VALUE, value, valueFormat, valueSchema, sentHeaders);
        NewRecord message = new NewRecord(partitionIn(name), null, keyBytes, valueBytes, sentHeaders);
        SentRecord sent = Await.result(records.send(me.caller(), name, message));
        notices.addAndRedirect(Texts.of(TEXTS, "produce.done", sent.partition(), sent.offset()),
                CurrentUrl.of("messages", "topic", name, "show", sent.partition() + ":" + sent.offset()));
    }

    /** Returns the entered partition, or -1 to leave the choice to the default partitioner. */
    private int partitionIn(String name) {
        String input = partition.strip();
        if (input.isEmpty()) {
            return -1;
        }
        int count = Await.result(topics.describe(me.caller(), name)).partitions().size();
        if (!input.matches("\\d{1,7}") || Integer.parseInt(input) >= count) {
            throw new InputException(Texts.of(TEXTS, "produce.partition.invalid", name, input, count - 1));
        }
        return Integer.parseInt(input);
    }

    /**
     * Encodes the key or value. If a schema is used, the header that carries a schema id for this part is removed from {@code sentHeaders}, because
     * that header would override the schema id in the newly encoded bytes.
     */
    private byte[] encode(RecordPart part, String input, Format format, SchemaFields schema, List<Header> sentHeaders) {
        if (format == Format.SCHEMA) {
            sentHeaders.removeIf(header -> header.name().equals(part.headerName()));
            return schema.encode(topic.strip(), input, schemas);
        }
        try {
            return ContentWriter.write(input, format);
        } catch (IllegalArgumentException e) {
            throw new InputException(Texts.of(TEXTS, "produce.invalid." + part, label(format), e.getMessage()));
        }
    }

    private static String label(Format format) {
        return Texts.of(TEXTS, "format." + SearchParameters.formatName(format));
    }

    /** Returns the entered headers as they would be produced, for the preview. The list is empty if the headers are invalid. */
    public List<HeaderRow> getUnderstoodHeaders() {
        return getHeaderProblem() != null ? List.of() : HeaderRow.of(HeaderLines.read(headers), services.reader(topic), Format.AUTO);
    }

    /** Why the entered headers are invalid, or null. */
    public String getHeaderProblem() {
        try {
            HeaderLines.read(headers);
            return null;
        } catch (InputException e) {
            return e.getMessage();
        }
    }

    public List<SelectItem> getFormats() {
        return Stream.of(Format.TEXT, Format.JSON, Format.SCHEMA, Format.LONG, Format.INTEGER, Format.UUID, Format.HEX, Format.BASE64)
                .map(format -> new SelectItem(format, label(format))).toList();
    }

    public SchemaFields getKeySchema() {
        return keySchema;
    }

    public SchemaFields getValueSchema() {
        return valueSchema;
    }

    public String getTopic() {
        return topic;
    }

    public void setTopic(String topic) {
        this.topic = topic;
    }

    public String getPartition() {
        return partition;
    }

    public void setPartition(String partition) {
        this.partition = partition;
    }

    public Format getKeyFormat() {
        return keyFormat;
    }

    public void setKeyFormat(Format keyFormat) {
        this.keyFormat = keyFormat;
    }

    public String getKey() {
        return key;
    }

    public void setKey(String key) {
        this.key = key;
    }

    public boolean isEmptyKey() {
        return emptyKey;
    }

    public void setEmptyKey(boolean emptyKey) {
        this.emptyKey = emptyKey;
    }

    public Format getValueFormat() {
        return valueFormat;
    }

    public void setValueFormat(Format valueFormat) {
        this.valueFormat = valueFormat;
    }

    public String getValue() {
        return value;
    }

    public void setValue(String value) {
        this.value = value;
    }

    public boolean isTombstone() {
        return tombstone;
    }

    public void setTombstone(boolean tombstone) {
        this.tombstone = tombstone;
    }

    public String getHeaders() {
        return headers;
    }

    public void setHeaders(String headers) {
        this.headers = headers;
    }
}
