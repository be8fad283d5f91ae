package org.milena.schema.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.SchemaType;
import org.milena.schema.format.InlineTags.Entity;
import org.milena.schema.format.InlineTags.Visitor;

/** Visits the records and fields of the two formats that are written in JSON, for {@link InlineTags}. */
final class JsonTags {

    private static final String TAGS = "confluent:tags";
    private static final Set<String> NAMED_SCHEMAS = Set.of("definitions", "$defs", "patternProperties", "dependentSchemas", "dependencies");
    private static final Set<String> UNNAMED_SCHEMAS = Set.of("items", "prefixItems", "additionalItems", "unevaluatedItems", "contains", "oneOf",
            "anyOf", "allOf", "not", "if", "then", "else", "additionalProperties", "unevaluatedProperties", "propertyNames");

    private final Visitor visitor;
    /** Each path repeats the names above it, so the paths can be far longer than the schema. */
    private final Allowance lengthOfPaths;

    private JsonTags(Visitor visitor, Allowance lengthOfPaths) {
        this.visitor = visitor;
        this.lengthOfPaths = lengthOfPaths;
    }

    static String rewrite(ParsedSchema schema, Visitor visitor) {
        JsonNode tree;
        try {
            tree = JsonTrees.read(schema.canonicalText());
        } catch (InvalidPayloadException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        JsonTags tags = new JsonTags(visitor, Allowance.ofNames(schema.canonicalText().length()));
        if (schema.type() == SchemaType.AVRO) {
            tags.avroType(tree, "");
        } else {
            tags.subschema(tree, "");
        }
        return JsonTrees.compact(tree);
    }

    private void avroType(JsonNode type, String namespace) {
        if (type.isArray()) {
            type.forEach(branch -> avroType(branch, namespace));
            return;
        }
        switch (type.path("type").asText()) {
            case "record", "error" -> avroRecord(type, namespace);
            case "array" -> avroType(type.path("items"), namespace);
            case "map" -> avroType(type.path("values"), namespace);
            default -> {
                // no other type contains a record
            }
        }
    }

    private void avroRecord(JsonNode type, String enclosingNamespace) {
        String name = type.path("name").asText();
        String fullName = name.contains(".") ? name : child(type.path("namespace").asText(enclosingNamespace), name);
        String namespace = fullName.substring(0, Math.max(0, fullName.lastIndexOf('.')));
        visit(type, new Entity(fullName, false));
        for (JsonNode field : type.path("fields")) {
            visit(field, new Entity(child(fullName, field.path("name").asText()), true));
            avroType(field.path("type"), namespace);
        }
    }

    /** @param schema a JSON Schema that is not that of a property, or a list of them */
    private void subschema(JsonNode schema, String path) {
        if (schema.isArray()) {
            for (int i = 0; i < schema.size(); i++) {
                subschema(schema.get(i), child(path, String.valueOf(i)));
            }
            return;
        }
        boolean isObject = schema.has("properties") || schema.path("type").asText().equals("object");
        visit(schema, new Entity(isObject ? child(path, "object") : path, false));
        keywords(schema, path);
    }

    private void keywords(JsonNode schema, String path) {
        schema.forEachEntry((keyword, value) -> {
            if (keyword.equals("properties")) {
                value.forEachEntry((name, property) -> property(property, child(path, "object." + name)));
            } else if (NAMED_SCHEMAS.contains(keyword)) {
                value.forEachEntry((name, named) -> subschema(named, child(path, keyword + "." + name)));
            } else if (UNNAMED_SCHEMAS.contains(keyword)) {
                subschema(value, child(path, keyword.equals("items") ? "array" : keyword.toLowerCase(Locale.ROOT)));
            }
        });
    }

    private void property(JsonNode schema, String path) {
        visit(schema, new Entity(path, true));
        keywords(schema, path);
    }

    private void visit(JsonNode node, Entity entity) {
        if (!(node instanceof ObjectNode object)) {
            return;
        }
        List<String> present = object.path(TAGS).valueStream().map(JsonNode::asText).toList();
        List<String> added = visitor.visit(entity, present);
        if (!added.isEmpty() && !object.path(TAGS).isArray()) {
            object.putArray(TAGS);
        }
        added.forEach(tag -> object.withArrayProperty(TAGS).add(tag));
    }

    private String child(String path, String name) {
        lengthOfPaths.spend(path.length() + name.length());
        return JsonTrees.child(path, name);
    }
}
