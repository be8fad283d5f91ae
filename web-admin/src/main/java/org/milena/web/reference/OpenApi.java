package org.milena.web.reference;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.access.Role;

/** Reads an OpenAPI document. Supports only the features that Milena's {@code openapi.json} uses. */
final class OpenApi {

    private static final String REFERENCE = "$ref";

    private final JsonObject document;

    OpenApi(JsonObject document) {
        this.document = document;
    }

    /** Returns the operations grouped by their first tag, in the order in which the document declares the tags. */
    List<ApiSection> sections() {
        List<Operation> all = new ArrayList<>();
        List<String> tags = new ArrayList<>();
        document.getJsonObject("paths").forEach((path, item) -> item.asJsonObject().forEach((method, value) -> {
            if (!method.equals("parameters")) {
                all.add(operation(path, item.asJsonObject(), method, value.asJsonObject()));
                tags.add(value.asJsonObject().getJsonArray("tags").getString(0));
            }
        }));
        return document.getJsonArray("tags").getValuesAs(JsonObject.class).stream().map(tag -> tag.getString("name")).map(name -> new ApiSection(name,
                Stream.iterate(0, i -> i < all.size(), i -> i + 1).filter(i -> tags.get(i).equals(name)).map(all::get).toList())).toList();
    }

    private Operation operation(String path, JsonObject item, String method, JsonObject operation) {
        List<JsonObject> pathParameters = parametersOf(item);
        List<JsonObject> queryParameters = parametersOf(operation);
        JsonObject body = operation.containsKey("requestBody") ? content(operation.getJsonObject("requestBody")) : null;
        JsonObject response = operation.getJsonObject("responses").values().stream().map(JsonValue::asJsonObject)
                .filter(each -> each.containsKey("content"))
                .findFirst().map(OpenApi::content).orElse(null);
        return new Operation(operation.getString("operationId"), method.toUpperCase(Locale.ROOT), path, operation.getString("summary"),
                operation.getString("description", ""), Role.valueOf(operation.getString("x-role").toUpperCase(Locale.ROOT)),
                queryParameters.stream().map(parameter -> field(parameter.getString("name"), parameter.getJsonObject("schema"),
                        parameter.getString("description", ""), parameter.getBoolean("required", false))).toList(),
                fields(body), fields(response), examplePath(path, pathParameters, queryParameters),
                body == null ? "" : body.get("example").toString());
    }

    private List<JsonObject> parametersOf(JsonObject holder) {
        return holder.getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().getValuesAs(JsonObject.class).stream()
                .map(this::resolve).toList();
    }

    /** Follows a {@code $ref} within the document. Returns any other object unchanged. */
    private JsonObject resolve(JsonObject object) {
        if (!object.containsKey(REFERENCE)) {
            return object;
        }
        JsonObject found = document;
        for (String name : object.getString(REFERENCE).replace("#/", "").split("/")) {
            found = found.getJsonObject(name);
        }
        return found;
    }

    private static JsonObject content(JsonObject holder) {
        return holder.getJsonObject("content").getJsonObject("application/json");
    }

    private List<Field> fields(JsonObject content) {
        List<Field> fields = new ArrayList<>();
        if (content != null) {
            collectFields("", content.getJsonObject("schema"), fields);
        }
        return fields;
    }

    /** Adds the properties of an object schema to {@code fields}, each followed by its nested properties. */
    private void collectFields(String prefix, JsonObject schema, List<Field> fields) {
        JsonObject object = resolve(schema);
        List<String> required = object.getOrDefault("required", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().getValuesAs(JsonString::getString);
        object.getOrDefault("properties", JsonValue.EMPTY_JSON_OBJECT).asJsonObject().forEach((name, value) -> {
            JsonObject property = value.asJsonObject();
            fields.add(field(prefix + name, property, property.getString("description", ""), required.contains(name)));
            collectFields(prefix + name + ".", property, fields);
            if (property.containsKey("items")) {
                collectFields(prefix + name + "[].", property.getJsonObject("items"), fields);
            }
        });
    }

    private Field field(String name, JsonObject schema, String description, boolean required) {
        return new Field(name, type(schema), description, required);
    }

    /** Returns a schema's type as display text, e.g. {@code [string]} for an array, or {@code earliest | latest} for an enum. */
    private String type(JsonObject schema) {
        JsonObject resolvedSchema = resolve(schema);
        if (resolvedSchema.containsKey("enum")) {
            return resolvedSchema.getJsonArray("enum").getValuesAs(JsonString::getString).stream().collect(Collectors.joining(" | "));
        } else if (resolvedSchema.containsKey("items")) {
            return "[" + type(resolvedSchema.getJsonObject("items")) + "]";
        }
        JsonValue type = resolvedSchema.getOrDefault("type", JsonValue.EMPTY_JSON_ARRAY);
        String name = type instanceof JsonArray types ? String.join(" | ", types.getValuesAs(JsonString::getString))
                : ((JsonString) type).getString();
        return resolvedSchema.getString("format", "").equals("date-time") ? name.replace("string", "time") : name;
    }

    private static String examplePath(String path, List<JsonObject> pathParameters, List<JsonObject> queryParameters) {
        String filled = path;
        for (JsonObject parameter : pathParameters) {
            filled = filled.replace("{" + parameter.getString("name") + "}", exampleValue(parameter));
        }
        return filled + queryParameters.stream().filter(parameter -> parameter.containsKey("example"))
                .map(parameter -> parameter.getString("name") + "=" + exampleValue(parameter))
                .collect(Collectors.collectingAndThen(Collectors.joining("&"), query -> query.isEmpty() ? "" : "?" + query));
    }

    private static String exampleValue(JsonObject parameter) {
        JsonValue value = parameter.get("example");
        return URLEncoder.encode(value instanceof JsonString text ? text.getString() : value.toString(), StandardCharsets.UTF_8).replace("%3A", ":");
    }
}
