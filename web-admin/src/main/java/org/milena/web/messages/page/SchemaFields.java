package org.milena.web.messages.page;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.milena.records.content.Content;
import org.milena.records.content.ContentReader;
import org.milena.records.content.ContentWriter;
import org.milena.records.content.Format;
import org.milena.records.content.JsonText;
import org.milena.records.content.RegisteredSchema;
import org.milena.records.content.SchemaContent;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.JsonValues;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.wire.RecordPart;
import org.milena.web.messages.MessageSchemas;
import org.milena.web.messages.SchemaChoice;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** The fields of the produce form that choose the schema of the key or of the value. */
public final class SchemaFields {

    private static final String TEXTS = "Messages";

    private final RecordPart part;
    private String subject = "";
    private String version = "";
    private String id = "";
    private String message = "";
    private String branches = "";

    SchemaFields(RecordPart part) {
        this.part = part;
    }

    /** Encodes JSON with the chosen schema. A blank subject means the topic's. */
    byte[] encode(String topic, String json, MessageSchemas schemas) {
        if (!id.isBlank() && !(subject.isBlank() && version.isBlank())) {
            throw new InputException(Texts.of(TEXTS, "produce.schema.conflict"));
        }
        try {
            SchemaChoice choice = new SchemaChoice(number(id), subject.isBlank() ? part.subject(topic) : subject.strip(),
                    version.strip().equalsIgnoreCase("latest") ? null : number(version));
            return encode(schemas.forProducing(choice, part.subject(topic)), json.replace("\r\n", "\n"));
        } catch (RegistryClientException e) {
            throw new InputException(Texts.of(TEXTS, "produce.schema.missing." + part, e.getMessage()));
        }
    }

    private byte[] encode(RegisteredSchema schema, String json) {
        try {
            return schema.encode(json, message.isBlank() ? null : message.strip(), typedBranches());
        } catch (InvalidPayloadException e) {
            throw new InputException(Texts.of(TEXTS, "produce.schema.invalid." + part, schema.description(), e.getMessage()));
        }
    }

    private Map<String, String> typedBranches() {
        if (branches.isBlank()) {
            return Map.of();
        }
        if (JsonText.findError(branches) == null && JsonValues.parse(branches) instanceof JsonObject names
                && names.values().stream().allMatch(JsonString.class::isInstance)) {
            return names.keySet().stream().collect(Collectors.toMap(pointer -> pointer, names::getString));
        }
        throw new InputException(Texts.of(TEXTS, "produce.schema.branches.invalid", "{\"/event\": \"shop.Paid\"}"));
    }

    private static Integer number(String typed) {
        if (typed.isBlank()) {
            return null;
        }
        if (!typed.strip().matches("[1-9]\\d{0,9}") || Long.parseLong(typed.strip()) > Integer.MAX_VALUE) {
            throw new InputException(Texts.of(TEXTS, "produce.schema.number", typed));
        }
        return Integer.valueOf(typed.strip());
    }

    /**
     * Chooses the schema of a message that is resent, if the form can produce exactly the same bytes from JSON.
     *
     * @return that JSON; null if the content must be resent in another format
     */
    String fill(String topic, Content content, MessageSchemas schemas) {
        if (content.isNull() || content.schemaHeader() != null) {
            return null;
        }
        try {
            ContentReader reader = schemas.reader().forTopic(topic);
            SchemaContent decoded = reader.decodeWithSchema(content);
            String topicSubject = part.subject(topic);
            RegisteredSchema schema = schemas.forProducing(new SchemaChoice(decoded.schema().id(), topicSubject, null), topicSubject);
            for (String json : List.of(reader.decodeForDisplay(content, Format.SCHEMA).text(), decoded.json())) {
                if (ContentWriter.formatFor(json.getBytes(StandardCharsets.UTF_8)) != Format.BASE64
                        && Arrays.equals(schema.encode(json, decoded.messageName(), decoded.branches()), content.bytes())) {
                    id = String.valueOf(schema.id());
                    message = decoded.messageName() == null ? "" : decoded.messageName();
                    branches = decoded.branches().isEmpty() ? "" : JsonText.write(decoded.branches());
                    return json;
                }
            }
            return null;
        } catch (RegistryClientException | InvalidPayloadException e) {
            return null;
        }
    }

    public String getSubject() {
        return subject;
    }

    public void setSubject(String subject) {
        this.subject = subject;
    }

    public String getVersion() {
        return version;
    }

    public void setVersion(String version) {
        this.version = version;
    }

    public String getId() {
        return id;
    }

    public void setId(String id) {
        this.id = id;
    }

    public String getMessage() {
        return message;
    }

    public void setMessage(String message) {
        this.message = message;
    }

    public String getBranches() {
        return branches;
    }

    public void setBranches(String branches) {
        this.branches = branches;
    }
}
