package org.milena.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.web.rest.json.EnumNames;
import org.milena.web.rest.json.JsonInput;
import org.milena.web.rest.view.Listed;

/** Checks that {@code openapi.json} matches the JAX-RS resources and the records of their request and response bodies. */
class OpenApiTest {

    private final JsonObject document = document();

    private static JsonObject document() {
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(java.nio.file.Path.of("src/main/webapp/openapi.json")))) {
            return reader.readObject();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void documentsExactlyTheResourceMethods() {
        assertThat(documentedOperations().keySet()).containsExactlyElementsOf(resourceMethods().keySet());
        assertThat(documentedOperations().values()).extracting(operation -> operation.getString("operationId")).doesNotHaveDuplicates();
    }

    @Test
    void documentsTheParametersOfEachMethod() {
        forEachOperation((operation, method) -> {
            TreeSet<String> names = new TreeSet<>();
            operation.getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY).asJsonArray()
                    .forEach(parameter -> names.add(resolveRef(parameter).getString("name")));
            assertThat(names).isEqualTo(QueryParameterFilter.declaredParameters(method));
        });
    }

    @Test
    void documentsTheRequiredRole() {
        forEachOperation((operation, method) -> assertThat(EnumNames.find(Role.class, operation.getString("x-role"))).isPresent());
    }

    @Test
    void documentsEachRequestBodyWithAValidExample() {
        forEachOperation((operation, method) -> {
            Optional<Class<?>> body = Arrays.stream(method.getParameters()).map(Parameter::getType).filter(Class::isRecord).findFirst();
            assertThat(operation.containsKey("requestBody")).isEqualTo(body.isPresent());
            if (body.isPresent()) {
                JsonObject content = content(operation.getJsonObject("requestBody"), "application/json");
                assertThat(content.getJsonObject("schema").getString("$ref")).endsWith("/" + Schemas.name(body.get()));
                JsonInput.read(content.getJsonObject("example").toString().getBytes(StandardCharsets.UTF_8), body.get());
            }
        });
    }

    @Test
    void documentsTheResponseOfEachMethod() {
        forEachOperation((operation, method) -> {
            JsonObject responses = operation.getJsonObject("responses");
            JsonObject success = responses.getJsonObject(
                    responses.keySet().stream().filter(status -> status.startsWith("2")).findFirst().orElseThrow());
            if (method.isAnnotationPresent(Produces.class) && success.containsKey("content") && content(success, "application/json") == null) {
                return; // a file
            }
            Optional<String> schema = success.containsKey("content")
                    ? Optional.of(content(success, "application/json").getJsonObject("schema").getString("$ref"))
                    : Optional.empty();
            Type bodyType = bodyType(method);
            if (bodyType == void.class || bodyType == Void.class) {
                assertThat(responses).containsKey("204");
                assertThat(schema).isEmpty();
            } else if (bodyType instanceof ParameterizedType list && list.getRawType() == Listed.class) {
                assertThat(schema).hasValue("#/components/schemas/"
                        + Schemas.name((Class<?>) list.getActualTypeArguments()[0]).replace("Summary", "") + "List");
            } else if (((Class<?>) bodyType).isRecord()) {
                assertThat(schema).hasValue("#/components/schemas/" + Schemas.name((Class<?>) bodyType));
            } else {
                assertThat(schema).isPresent(); // the return type Response does not reveal the type of the body
            }
        });
    }

    private static Type bodyType(Method method) {
        return method.getGenericReturnType() instanceof ParameterizedType stage && stage.getRawType() == CompletionStage.class
                ? stage.getActualTypeArguments()[0] : method.getGenericReturnType();
    }

    @Test
    void schemasMatchTheViewRecords() {
        Schemas schemas = new Schemas(document.getJsonObject("components").getJsonObject("schemas"));
        schemas.check(Problem.class);
        classes("view").filter(Class::isRecord).forEach(schemas::check);
        schemas.checkAllSeen();
    }

    @Test
    void allReferencesResolve() {
        visit(document, object -> {
            if (object.get("$ref") instanceof JsonString) {
                assertThat(resolveRef(object)).isNotNull();
            }
        });
    }

    private static void visit(JsonValue value, Consumer<JsonObject> visitor) {
        if (value instanceof JsonObject object) {
            visitor.accept(object);
            object.values().forEach(child -> visit(child, visitor));
        } else if (value.getValueType() == JsonValue.ValueType.ARRAY) {
            value.asJsonArray().forEach(child -> visit(child, visitor));
        }
    }

    private JsonObject resolveRef(JsonValue value) {
        JsonObject object = value.asJsonObject();
        return object.containsKey("$ref") ? Json.createPointer(object.getString("$ref").substring(1)).getValue(document).asJsonObject() : object;
    }

    private static JsonObject content(JsonObject holder, String type) {
        return holder.getJsonObject("content").getJsonObject(type);
    }

    private interface Check {
        void accept(JsonObject operation, Method method);
    }

    private void forEachOperation(Check check) {
        Map<String, JsonObject> described = documentedOperations();
        assertThat(described).isNotEmpty();
        described.forEach((name, operation) -> {
            try {
                check.accept(operation, resourceMethods().get(name));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(name + ": " + e.getMessage(), e);
            }
        });
    }

    /** Returns the operations in the document, keyed by HTTP method and path, such as {@code GET /topics}. */
    private Map<String, JsonObject> documentedOperations() {
        Map<String, JsonObject> operations = new TreeMap<>();
        document.getJsonObject("paths").forEach((path, item) -> item.asJsonObject().forEach((method, operation) -> {
            if (!method.equals("parameters")) {
                operations.put(method.toUpperCase(Locale.ROOT) + " " + path, operation.asJsonObject());
            }
        }));
        return operations;
    }

    private static Map<String, Method> resourceMethods() {
        Map<String, Method> methods = new TreeMap<>();
        classes("").filter(type -> type.isAnnotationPresent(Path.class)).forEach(type -> {
            for (Method method : type.getDeclaredMethods()) {
                for (Annotation annotation : method.getAnnotations()) {
                    HttpMethod verb = annotation.annotationType().getAnnotation(HttpMethod.class);
                    if (verb != null) {
                        Path subPath = method.getAnnotation(Path.class);
                        methods.put(verb.value() + " /" + type.getAnnotation(Path.class).value()
                                + (subPath == null ? "" : "/" + subPath.value()), method);
                    }
                }
            }
        });
        return methods;
    }

    private static Stream<Class<?>> classes(String subpackage) {
        String name = RestApi.class.getPackageName() + (subpackage.isEmpty() ? "" : "." + subpackage);
        File compiled = new File(RestApi.class.getResource("RestApi.class").getPath()).getParentFile();
        File[] files = new File(compiled, subpackage).listFiles((directory, file) -> file.endsWith(".class"));
        return Arrays.stream(files).map(file -> {
            try {
                return Class.forName(name + "." + file.getName().replace(".class", ""));
            } catch (ClassNotFoundException e) {
                throw new AssertionError(e);
            }
        });
    }
}
