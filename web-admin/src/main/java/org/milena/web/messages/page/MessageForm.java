package org.milena.web.messages.page;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.SentRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.Content;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.HeaderLines;
import org.milena.web.page.Answers;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** A message to be sent; filled in with one that is to be sent again: {@code show=PARTITION:OFFSET} in the address. */
@Named
@RequestScoped
public class MessageForm {

    private static final String TEXTS = "Messages";
    /** What the broker shows of headers at most. */
    private static final int MAX_HEADERS = 100;
    private static final int MAX_HEADER_BYTES = 1 << 14;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    @Inject
    private OpenMessage original;

    private String topic = "";
    private String partition = "";
    private Format keyFormat = Format.TEXT;
    private String key = "";
    private Format valueFormat = Format.TEXT;
    private String value = "";
    private boolean tombstone;
    private String headers = "";

    @PostConstruct
    void fill() {
        String asked = Faces.getRequestParameter("topic");
        topic = asked == null ? "" : asked;
        if (original.getMessage() == null || Faces.isPostback()) {
            return;
        }
        StoredRecord stored = original.getMessage().stored();
        keyFormat = formatFor(stored.key());
        key = ContentWriter.text(stored.key(), keyFormat);
        valueFormat = ContentWriter.formatFor(stored.value());
        value = ContentWriter.text(stored.value(), valueFormat);
        tombstone = stored.value() == null;
        headers = HeaderLines.write(stored.headers());
    }

    /** Empty text stands for no key. */
    private static Format formatFor(byte[] bytes) {
        return bytes != null && bytes.length == 0 ? Format.BASE64 : ContentWriter.formatFor(bytes);
    }

    /** Why the message that was asked for is not filled in as a whole; null when it is. */
    public String getProblem() {
        if (!original.isAsked() || Faces.isPostback()) {
            return null;
        }
        if (original.getMessage() == null) {
            return original.getProblem() != null ? original.getProblem() : Texts.of(TEXTS, "open.gone");
        }
        return isCut(original.getMessage().stored()) ? Texts.of(TEXTS, "send.cut") : null;
    }

    /** Whatever the broker cuts to show it would be sent cut. */
    private static boolean isCut(StoredRecord stored) {
        return Content.ofKey(stored).isCut() || Content.ofValue(stored).isCut() || stored.headers().size() >= MAX_HEADERS
                || stored.headers().stream().anyMatch(header -> header.value() != null && header.value().length >= MAX_HEADER_BYTES);
    }

    /** Sends it, and shows it where it went. */
    public void send() {
        if (topic.isBlank()) {
            throw new InputException(Texts.of(TEXTS, "send.topic.missing"));
        }
        if (!partition.isBlank() && !partition.strip().matches("\\d{1,7}")) {
            throw new InputException(Texts.of(TEXTS, "send.partition.wrong"));
        }
        if (tombstone && !value.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "send.tombstone.value"));
        }
        byte[] keyBytes = key.isEmpty() && keyFormat == Format.TEXT ? null : bytes("key", key, keyFormat);
        byte[] valueBytes = tombstone ? null : bytes("value", value, valueFormat);
        NewRecord message = new NewRecord(partition.isBlank() ? -1 : Integer.parseInt(partition.strip()), null, keyBytes, valueBytes, headers());
        SentRecord sent = Answers.of(records.send(me.caller(), topic.strip(), message));
        notices.done(Texts.of(TEXTS, "send.done", String.valueOf(sent.partition()), String.valueOf(sent.offset())),
                CurrentUrl.of("messages", "topic", topic.strip(), "show", sent.partition() + ":" + sent.offset()));
    }

    private static byte[] bytes(String field, String typed, Format format) {
        try {
            return ContentWriter.write(typed, format);
        } catch (IllegalArgumentException e) {
            throw new InputException(Texts.of(TEXTS, field) + ": " + e.getMessage());
        }
    }

    private List<Header> headers() {
        try {
            return HeaderLines.read(headers);
        } catch (IllegalArgumentException e) {
            throw new InputException(Texts.of(TEXTS, "headers") + ": " + e.getMessage());
        }
    }

    public List<Format> getFormats() {
        return List.of(Format.TEXT, Format.JSON, Format.HEX, Format.BASE64);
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
