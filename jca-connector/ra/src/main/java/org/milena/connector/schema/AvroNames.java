package org.milena.connector.schema;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.milena.schema.JsonValues;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryEntry;

/** Whether a bean's only generated class also receives Avro records of another name (decision 88). */
public enum AvroNames {

    /** It does not. */
    MATCH,
    /** It does, as with Avro's own reader. */
    IGNORE,
    /** It does if all versions of the topic's subject have that name, because the name then tells no record types apart. */
    IGNORE_IF_UNIFORM;

    /** @param subject that of the record's topic */
    boolean acceptsOther(RegistryClient registry, RegistryEntry writer, String subject) {
        return this == IGNORE || this == IGNORE_IF_UNIFORM && isUniform(registry, name(writer), subject);
    }

    private static boolean isUniform(RegistryClient registry, Optional<String> name, String subject) {
        try {
            List<JsonNumber> versions = registry.find("GET", "/subjects/" + RegistryClient.encode(subject) + "/versions", null)
                    .map(found -> found instanceof JsonArray array ? array.getValuesAs(JsonNumber.class) : null).orElse(List.of());
            return name.isPresent() && !versions.isEmpty() && versions.stream()
                    .allMatch(version -> registry.version(subject, version.intValue(), true).flatMap(AvroNames::name).equals(name));
        } catch (RegistryClientException e) {
            if (e.kind() == RegistryClientException.Kind.FORBIDDEN || e.kind() == RegistryClientException.Kind.REFUSED) {
                return false;
            }
            throw e;
        }
    }

    /** Empty for a union, and for a schema of another format. */
    private static Optional<String> name(RegistryEntry entry) {
        if (entry.definition().type() != SchemaFormat.AVRO.schemaType()
                || !(JsonValues.parse(entry.definition().text()) instanceof JsonObject schema)) {
            return Optional.empty();
        }
        String namespace = schema.getString("namespace", "");
        return Optional.ofNullable(schema.getString("name", null))
                .map(name -> name.contains(".") || namespace.isEmpty() ? name : namespace + "." + name);
    }
}
