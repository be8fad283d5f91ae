package org.milena.schema.format;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.schema.SchemaType;

/**
 * The tags in a schema's own text, which select the fields that a rule acts on. Avro and JSON Schema have them in {@code confluent:tags}, and
 * Protobuf in the options {@code confluent.field_meta} and {@code confluent.message_meta}. Referenced schemas are not searched.
 *
 * <p>Each method throws an {@link IllegalArgumentException} if the schema's paths are too long to be listed.
 */
public final class InlineTags {

    /** A record or a field, which can have tags. */
    public record Entity(String path, boolean isField) {
    }

    /** Is called for each entity of a schema. */
    @FunctionalInterface
    interface Visitor {

        /** Returns the tags to add to the entity. */
        List<String> visit(Entity entity, List<String> present);
    }

    private InlineTags() {
    }

    /** Returns the entities that have tags, in the order of the text. */
    public static Map<Entity, Set<String>> of(ParsedSchema schema) {
        Map<Entity, Set<String>> tags = new LinkedHashMap<>();
        rewrite(schema, (entity, present) -> {
            if (!present.isEmpty()) {
                tags.computeIfAbsent(entity, absent -> new LinkedHashSet<>()).addAll(present);
            }
            return List.of();
        });
        return tags;
    }

    /** Returns the schema's text with further tags. Entities that the schema does not have are skipped. */
    public static String add(ParsedSchema schema, Map<Entity, Set<String>> tags) {
        return rewrite(schema, (entity, present) -> {
            Set<String> missing = new LinkedHashSet<>(tags.getOrDefault(entity, Set.of()));
            present.forEach(missing::remove);
            return List.copyOf(missing);
        });
    }

    private static String rewrite(ParsedSchema schema, Visitor visitor) {
        return schema.type() == SchemaType.PROTOBUF ? ProtoTags.rewrite((ProtobufSchema) schema, visitor) : JsonTags.rewrite(schema, visitor);
    }
}
