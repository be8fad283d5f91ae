package org.milena.web.rest;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.testing.release.FrozenList;

/**
 * Scripts that were written against the REST API of a release keep working. This test reads {@code openapi.json}, and {@link OpenApiTest}
 * ensures that the document matches the resources. Schemas are expanded in place, so their names are free to change.
 */
class ReleasedRestApiTest {

    /** A request may accept more types than before; a response may not return more. */
    private enum Direction { REQUEST, RESPONSE }

    private final FrozenList today = new FrozenList();
    private JsonObject document;

    @Test
    void theRestApiIsCompatible() throws IOException {
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(Path.of("src/main/webapp/openapi.json")))) {
            document = reader.readObject();
        }
        list(document, "servers").forEach(server -> today.offer("base " + server.asJsonObject().getString("url")));
        map(map(document, "components"), "securitySchemes").values()
                .forEach(scheme -> today.offer("authentication " + scheme.asJsonObject().getString("scheme")));
        map(document, "paths").forEach((path, item) -> item.asJsonObject().forEach((method, operation) -> {
            if (!method.equals("parameters")) {
                describeOperation(method.toUpperCase(Locale.ROOT) + " " + path, item.asJsonObject(), operation.asJsonObject());
            }
        }));

        today.assertCompatibleWith("rest-api", "0.2", "0.3", "0.4", "0.5");
    }

    private void describeOperation(String name, JsonObject path, JsonObject operation) {
        today.offer(name);
        today.offer(name + " is " + operation.getString("operationId") + " for role " + operation.getString("x-role"));
        Stream.concat(list(path, "parameters").stream(), list(operation, "parameters").stream()).map(this::resolve).forEach(parameter -> {
            String place = parameter.getString("in") + " " + parameter.getString("name");
            describeSchema(name + " " + place, parameter.get("schema"), Direction.REQUEST);
            if (parameter.getBoolean("required", false)) {
                today.require(name, place);
            }
        });
        JsonObject body = map(operation, "requestBody");
        describeContent(name + " request", body, Direction.REQUEST);
        if (body.getBoolean("required", false)) {
            today.require(name, "a body");
        }
        map(operation, "responses").forEach((status, value) -> {
            JsonObject response = resolve(value);
            String subject = status.equals("default") ? "error" : name + " " + status; // all operations share one error response
            today.offer(name + " " + status);
            map(response, "headers").keySet().forEach(header -> today.offer(subject + " header " + header));
            describeContent(subject, response, Direction.RESPONSE);
        });
    }

    private void describeContent(String name, JsonObject message, Direction direction) {
        map(message, "content").forEach((mediaType, content) -> {
            today.offer(name + " " + mediaType);
            describeSchema(name + " body", content.asJsonObject().get("schema"), direction);
        });
    }

    private void describeSchema(String name, JsonValue reference, Direction direction) {
        JsonObject schema = resolve(reference);
        List<String> types = schema.get("type") instanceof JsonString type ? List.of(type.getString()) : strings(schema, "type");
        String format = schema.containsKey("format") ? " (" + schema.getString("format") + ")" : "";
        if (direction == Direction.RESPONSE || types.isEmpty()) {
            today.offer(name + ": " + (types.isEmpty() ? "any" : String.join(" or ", types)) + format);
        } else {
            types.forEach(type -> today.offer(name + ": " + type + format));
        }
        list(schema, "enum").forEach(value -> today.offer(name + " can be " + value));
        if (schema.containsKey("default")) {
            today.offer(name + " defaults to " + schema.get("default"));
        }
        if (schema.containsKey("items")) {
            describeSchema(name + "[]", schema.get("items"), direction);
        }
        if (schema.get("additionalProperties") instanceof JsonObject values) {
            describeSchema(name + ".*", values, direction);
        }
        map(schema, "properties").forEach((field, property) -> describeSchema(name + "." + field, property, direction));
        describeRequiredFields(name, schema, direction);
    }

    private void describeRequiredFields(String name, JsonObject schema, Direction direction) {
        if (direction == Direction.RESPONSE) {
            strings(schema, "required").forEach(field -> today.offer(name + "." + field + " is always present"));
        } else if (schema.containsKey("properties")) {
            today.offer(name);
            strings(schema, "required").forEach(field -> today.require(name, field));
        }
    }

    private JsonObject resolve(JsonValue value) {
        JsonObject object = value.asJsonObject();
        return object.containsKey("$ref") ? document.getValue(object.getString("$ref").substring(1)).asJsonObject() : object;
    }

    private static JsonObject map(JsonObject holder, String key) {
        return holder.getOrDefault(key, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
    }

    private static List<JsonValue> list(JsonObject holder, String key) {
        return holder.getOrDefault(key, JsonValue.EMPTY_JSON_ARRAY).asJsonArray();
    }

    private static List<String> strings(JsonObject holder, String key) {
        return list(holder, key).stream().map(value -> ((JsonString) value).getString()).sorted().toList();
    }
}
