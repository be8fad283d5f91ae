package org.milena.sql.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operators of a plan that Flink has compiled to JSON, and how they are connected. */
final class StoredPlan {

    /** An operator, with its inputs in order. */
    static final class Node {
        private final JsonNode json;
        private final String type;
        private final List<Node> inputs = new ArrayList<>();
        private final List<Node> consumers = new ArrayList<>();

        private Node(JsonNode json) {
            this.json = json;
            this.type = json.path("type").asText().replaceAll("^stream-exec-|_\\d+$", "");
        }

        /** The kind of operator without its version, such as {@code join}. */
        String type() {
            return type;
        }

        JsonNode at(String pointer) {
            return json.at(pointer);
        }

        List<Node> inputs() {
            return inputs;
        }

        List<Node> consumers() {
            return consumers;
        }

        boolean follows(Predicate<Node> earlier) {
            return inputs.stream().anyMatch(input -> earlier.test(input) || input.follows(earlier));
        }

        /** The number of output columns. */
        int width() {
            return columns().size();
        }

        List<Field> columns() {
            return fields(json.path("outputType"));
        }
    }

    /** A field of a row. Its type is SQL, or empty if Flink wrote it as an object. */
    record Field(String name, String type) {
        String nullableType() {
            return type.replace(" NOT NULL", "");
        }
    }

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Pattern TYPE_TOKEN = Pattern.compile("(?:`[^`]*+`)++|'[^']*+'|[<>(),]");

    private StoredPlan() {
    }

    /** Flink writes a row type as an object if it has a time attribute, and otherwise as SQL. */
    static List<Field> fields(JsonNode row) {
        if (!row.isTextual()) {
            return row.path("fields").valueStream().map(field -> new Field(field.path("name").asText(), field.path("fieldType").asText())).toList();
        }
        List<Field> fields = new ArrayList<>();
        String text = row.asText();
        Matcher token = TYPE_TOKEN.matcher(text);
        int depth = 0;
        String name = null;
        int typeStart = 0;
        while (token.find()) {
            if (depth == 1 && token.group().startsWith("`")) {
                name = token.group().substring(1, token.group().length() - 1).replace("``", "`");
                typeStart = token.end();
            } else if (depth == 1 && name != null && ",>".contains(token.group())) {
                fields.add(new Field(name, text.substring(typeStart, token.start()).strip()));
            }
            if ("<(".contains(token.group())) {
                depth++;
            } else if (">)".contains(token.group())) {
                depth--;
            }
        }
        return fields;
    }

    static List<Node> nodes(String text) throws JsonProcessingException {
        JsonNode plan = MAPPER.readTree(text);
        Map<Integer, Node> nodes = new HashMap<>();
        plan.path("nodes").forEach(node -> nodes.put(node.path("id").asInt(), new Node(node)));
        for (JsonNode edge : plan.path("edges")) {
            Node source = nodes.get(edge.path("source").asInt());
            Node target = nodes.get(edge.path("target").asInt());
            if (source != null && target != null) {
                source.consumers.add(target);
                target.inputs.add(source);
            }
        }
        return List.copyOf(nodes.values());
    }
}
