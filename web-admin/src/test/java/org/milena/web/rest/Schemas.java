package org.milena.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.milena.web.rest.json.EnumNames;
import org.milena.web.rest.view.Listed;

/** Asserts that the schemas in {@code openapi.json} match the Java records that they describe. */
final class Schemas {

    private static final Map<Class<?>, String> TYPES =
            Map.of(String.class, "string", Instant.class, "string", int.class, "integer", Integer.class, "integer",
            long.class, "integer", Long.class, "integer", double.class, "number", boolean.class, "boolean", Boolean.class, "boolean");

    private final JsonObject schemas;
    private final Set<String> seen = new HashSet<>();

    Schemas(JsonObject schemas) {
        this.schemas = schemas;
    }

    static String name(Class<?> type) {
        return type.getSimpleName().replaceFirst("(View|Input)$", "");
    }

    void check(Class<?> type) {
        if (type == Listed.class || java.lang.reflect.Modifier.isPrivate(type.getModifiers())) {
            return;
        }
        JsonObject schema = schemas.getJsonObject(name(type));
        assertThat(schema).as("the schema of " + type).isNotNull();
        seen.add(name(type));
        JsonObject properties = schema.getJsonObject("properties");
        assertThat(properties.keySet()).as(name(type)).containsExactlyElementsOf(
                Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList());
        for (RecordComponent component : type.getRecordComponents()) {
            String path = name(type) + "." + component.getName();
            boolean optional = component.getType() == Optional.class;
            if (!type.getSimpleName().endsWith("Input")) {
                assertThat(schema.getJsonArray("required").contains(jakarta.json.Json.createValue(component.getName())))
                        .as(path + " is required")
                        .isEqualTo(!optional);
            }
            check(path, properties.getJsonObject(component.getName()), component.getGenericType());
        }
    }

    private void check(String path, JsonObject schema, Type type) {
        if (type instanceof ParameterizedType generic) {
            Type elementType = generic.getActualTypeArguments()[0];
            if (generic.getRawType() == Optional.class) {
                check(path, schema, elementType);
            } else if (generic.getRawType() == List.class) {
                assertThat(schema.getString("type")).as(path).isEqualTo("array");
                check(path, schema.getJsonObject("items"), elementType);
            } else {
                assertThat(schema.getString("type")).as(path).isEqualTo("object");
            }
            return;
        }
        Class<?> rawType = (Class<?>) type;
        if (rawType.isRecord()) {
            assertThat(schema.getString("$ref")).as(path).isEqualTo("#/components/schemas/" + name(rawType));
        } else if (rawType.isEnum()) {
            assertThat(schema.getJsonArray("enum").getValuesAs(JsonString::getString)).as(path)
                    .containsExactlyInAnyOrderElementsOf(Arrays.stream(rawType.getEnumConstants()).map(value -> EnumNames.of((Enum<?>) value))
                            .toList());
        } else if (rawType != JsonValue.class) {
            List<String> types = schema.get("type") instanceof JsonArray array ? array.getValuesAs(JsonString::getString)
                    : List.of(schema.getString("type"));
            assertThat(types.get(0)).as(path).isEqualTo(TYPES.get(rawType));
            assertThat(types.contains("null") && rawType.isPrimitive()).as(path + " may be null").isFalse();
            assertThat(schema.getString("format", "")).as(path).isEqualTo(rawType == Instant.class ? "date-time"
                    : rawType == long.class || rawType == Long.class ? "int64" : "");
        }
    }

    /** Asserts that every schema was checked against a record. A schema named {@code *List} is exempt if it has no class of its own. */
    void checkAllSeen() {
        assertThat(schemas.keySet()).filteredOn(name -> seen.contains(name) || !name.endsWith("List")).containsExactlyInAnyOrderElementsOf(seen);
    }
}
