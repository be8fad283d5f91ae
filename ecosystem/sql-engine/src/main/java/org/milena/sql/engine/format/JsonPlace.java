package org.milena.sql.engine.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The subschemas of a JSON Schema that can apply to one place in a value, with references and alternatives followed. It is used by one thread. */
final class JsonPlace {

    private final Map<String, JsonNode> documents;
    private final List<Part> parts = new ArrayList<>();
    private final Set<String> types = new TreeSet<>();
    private final Map<String, JsonPlace> members = new HashMap<>();
    private JsonPlace others;
    private JsonPlace items;
    private final List<Part> declared;
    private Boolean acceptsNull;

    /** A subschema, and the document to which its references are relative. */
    private record Part(JsonNode schema, JsonNode document) {
    }

    private JsonPlace(Map<String, JsonNode> documents, List<Part> declared) {
        this.documents = documents;
        this.declared = declared.stream().filter(part -> !part.schema().isMissingNode()).toList();
        Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Part> open = new ArrayDeque<>(declared); !open.isEmpty(); ) {
            Part part = open.poll();
            if (part.schema().isObject() && seen.add(part.schema())) {
                parts.add(part);
                addTypes(part.schema());
                open.add(target(part));
                for (String keyword : List.of("allOf", "oneOf", "anyOf")) {
                    part.schema().path(keyword).forEach(each -> open.add(new Part(each, part.document())));
                }
            }
        }
        types.removeAll(Set.of("null", ""));
    }

    static JsonPlace root(Registered schema) {
        Map<String, JsonNode> documents = new HashMap<>();
        schema.source().dependencies().forEach(each -> documents.putIfAbsent(each.name(), JsonSchemaTypes.tree(each.text())));
        JsonNode root = JsonSchemaTypes.tree(schema.parsed().canonicalText());
        return new JsonPlace(documents, List.of(new Part(root, root)));
    }

    private void addTypes(JsonNode schema) {
        JsonNode type = schema.path("type");
        (type.isArray() ? type : List.of(type)).forEach(name -> types.add(name.asText().equals("integer") ? "number" : name.asText()));
        (schema.has("const") ? List.of(schema.get("const")) : schema.path("enum"))
                .forEach(value -> types.add(value.getNodeType().name().toLowerCase(Locale.ROOT)));
        if (type.isMissingNode() && schema.has("properties")) {
            types.add("object");
        }
    }

    private Part target(Part part) {
        String[] reference = part.schema().path("$ref").asText().split("#", 2);
        JsonNode document = reference[0].isEmpty() ? part.document() : documents.getOrDefault(reference[0], MissingNode.getInstance());
        String pointer = reference.length == 1 ? "" : reference[1];
        boolean found = part.schema().has("$ref") && (pointer.isEmpty() || pointer.startsWith("/"));
        return new Part(found ? document.at(pointer) : MissingNode.getInstance(), document);
    }

    /** Returns those of string, number, boolean, array and object that the schema names here. */
    Set<String> types() {
        return types;
    }

    /** Whether every subschema that is declared for this place accepts null. */
    boolean acceptsNull() {
        if (acceptsNull == null) {
            Map<JsonNode, Boolean> decided = new IdentityHashMap<>();
            acceptsNull = declared.stream().allMatch(part -> acceptsNull(part, decided));
        }
        return acceptsNull;
    }

    private boolean acceptsNull(Part part, Map<JsonNode, Boolean> decided) {
        JsonNode schema = part.schema();
        if (!schema.isObject()) {
            return schema.asBoolean(true);
        }
        if (decided.putIfAbsent(schema, true) == null) { // A reference can lead back to its schema.
            Predicate<JsonNode> accepts = each -> acceptsNull(new Part(each, part.document()), decided);
            decided.put(schema, allowsValueNull(schema) && acceptsNull(target(part), decided)
                    && schema.path("allOf").valueStream().allMatch(accepts)
                    && (!schema.has("anyOf") || schema.get("anyOf").valueStream().anyMatch(accepts))
                    && (!schema.has("oneOf") || schema.get("oneOf").valueStream().filter(accepts).count() == 1)
                    && (!schema.has("not") || !accepts.test(schema.get("not"))));
        }
        return decided.get(schema);
    }

    private static boolean allowsValueNull(JsonNode schema) {
        JsonNode type = schema.path("type");
        boolean ofType = type.isArray() ? type.valueStream().anyMatch(name -> name.asText().equals("null")) : type.asText("null").equals("null");
        return ofType && (!schema.has("const") || schema.get("const").isNull())
                && (!schema.has("enum") || schema.get("enum").valueStream().anyMatch(JsonNode::isNull));
    }

    /** Whether some subschema lists the property as required. */
    boolean requires(String name) {
        return parts.stream().flatMap(part -> part.schema().path("required").valueStream()).anyMatch(each -> each.asText().equals(name));
    }

    JsonPlace member(String name) {
        if (!members.containsKey(name) && parts.stream().noneMatch(part -> part.schema().path("properties").has(name))) {
            return otherMembers();
        }
        return members.computeIfAbsent(name, any -> child(schema -> schema.path("properties").path(name)));
    }

    JsonPlace otherMembers() {
        if (others == null) {
            others = child(schema -> schema.path("additionalProperties"));
        }
        return others;
    }

    JsonPlace items() {
        if (items == null) {
            items = child(schema -> schema.has("prefixItems") ? MissingNode.getInstance() : schema.path("items"));
        }
        return items;
    }

    /** Returns the keyword of the first subschema that has it, or a missing node. */
    JsonNode keyword(String name) {
        return parts.stream().map(part -> part.schema().get(name)).filter(Objects::nonNull).findFirst().orElse(MissingNode.getInstance());
    }

    private JsonPlace child(UnaryOperator<JsonNode> step) {
        return new JsonPlace(documents, parts.stream().map(part -> new Part(step.apply(part.schema()), part.document())).toList());
    }

    /** Returns null if there is none. */
    String title() {
        return parts.isEmpty() ? null : title(parts.get(0));
    }

    private String title(Part part) {
        return (part.schema().has("title") ? part : target(part)).schema().path("title").textValue();
    }

    /** Returns the names of the root's alternatives by their JSON Pointers. A name is the title, or else the reference, or else the position. */
    Map<String, String> alternatives() {
        Map<String, String> names = new LinkedHashMap<>();
        JsonNode root = parts.isEmpty() ? MissingNode.getInstance() : parts.get(0).schema();
        String base = root.path("$ref").asText().startsWith("#/") ? root.get("$ref").asText().substring(1) : "";
        String keyword = root.at(base).has("oneOf") ? "oneOf" : "anyOf";
        for (JsonNode choice : root.at(base).path(keyword)) {
            String position = keyword + "/" + names.size();
            String title = title(new Part(choice, root));
            String reference = choice.path("$ref").asText().replaceFirst("^#.*/", "");
            names.put(base + "/" + position, title != null ? title : reference.isEmpty() ? position : reference);
        }
        return names;
    }
}
