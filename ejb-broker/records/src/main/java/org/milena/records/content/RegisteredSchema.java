package org.milena.records.content;

import java.util.Map;
import java.util.UUID;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.JsonValues;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.WriteRules;
import org.milena.schema.format.ParsedSchema;
import org.milena.schema.wire.SchemaFrame;

/**
 * A schema with its id in a schema registry. A registry context is a namespace of subjects that assigns its own ids; a GUID is the same in all
 * contexts.
 *
 * @param id      0 if the schema was found by its GUID and its id in the context of the record's topic is unknown
 * @param guid    null if the registry reports none
 * @param ruleSet the schema's rule set as JSON; null if it has none
 */
public record RegisteredSchema(int id, UUID guid, String ruleSet, ParsedSchema parsed) {

    /** Whether both are the same schema. The ids cannot be compared, because each registry context assigns its own. */
    public boolean isSameAs(RegisteredSchema other) {
        return guid != null && other.guid != null ? guid.equals(other.guid) : parsed.canonicalText().equals(other.parsed.canonicalText());
    }

    /** Returns a short description, such as "Avro, schema 12". */
    public String description() {
        return parsed.type().displayName() + (id > 0 ? ", schema " + id : "");
    }

    /**
     * Encodes JSON in Confluent's wire format: a zero byte, the schema id, and the payload.
     *
     * @param messageName the name of the Protobuf message type; null for the first type, and always null for Avro and JSON Schema
     * @param branches    the branch to use for each union, see {@link SchemaContent#branches}; a union without an entry takes the first branch that
     *     fits
     * @throws RegistryClientException if the schema has rules that a serializer must execute, which Milena cannot do; see {@link WriteRules}
     */
    public byte[] encode(String json, String messageName, Map<String, String> branches) throws InvalidPayloadException {
        WriteRules.requireNone(id, ruleSet == null ? null : JsonValues.parse(ruleSet).asJsonObject());
        String problem = JsonText.findError(json);
        if (problem != null) {
            throw new InvalidPayloadException("it is not valid JSON: " + problem
                    + (json.isBlank() || "{[\"".indexOf(json.strip().charAt(0)) >= 0 ? "" : ". Put a string in double quotes"));
        }
        if (messageName != null && !parsed.messageNames().contains(messageName)) {
            throw new InvalidPayloadException("the schema has no Protobuf message " + messageName
                    + (parsed.messageNames().isEmpty() ? "" : ". Its messages are " + String.join(", ", parsed.messageNames())));
        }
        return SchemaFrame.prefixed(id, parsed.encode(json, messageName, branches));
    }
}
