package org.milena.web.reference;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;

class OpenApiTest {

    private final List<ApiSection> subjects = read();

    private static List<ApiSection> read() {
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(Path.of("src/main/webapp/openapi.json")))) {
            return new OpenApi(reader.readObject()).sections();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private Operation operation(String id) {
        return subjects.stream().flatMap(subject -> subject.operations().stream()).filter(operation -> operation.id().equals(id))
                .findFirst().orElseThrow();
    }

    @Test
    void generatesValidCurlCommands() {
        assertThat(operation("createTopic").command("http://h/api/v1")).isEqualTo("""
            curl -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' \\
              -d '{"name":"orders","partitions":3,"settings":{"retention.ms":86400000}}' \\
              'http://h/api/v1/topics'""");
        assertThat(operation("fetchRecords").command("http://h/api/v1")).isEqualTo("""
            curl -H "Authorization: Bearer $TOKEN" \\
              'http://h/api/v1/topics/orders/records?last=10'""");
        assertThat(operation("abortTransaction").command("http://h/api/v1")).contains(" -X POST ");
        assertThat(subjects).allSatisfy(subject -> assertThat(subject.operations()).isNotEmpty()
                .allSatisfy(operation -> assertThat(operation.examplePath() + operation.exampleBody()).doesNotContain("'", "{topic}")));
    }

    @Test
    void listsNestedFieldsWithTheirFullPaths() {
        Operation list = operation("listTopics");
        assertThat(list.role()).isEqualTo(Role.VIEWER);
        assertThat(list.parameters()).extracting(Field::name).containsExactly("q", "sort", "internal", "unhealthy", "page", "size");
        assertThat(list.answer()).extracting(Field::name).contains("items", "items[].name", "items[].retention.ms", "items[].groups[].lag",
                "total", "next");
        assertThat(operation("createTopic").body()).contains(new Field("name", "string", "", true));
        assertThat(operation("setOffsets").body()).anyMatch(field -> field.name().equals("to") && field.type().equals("earliest | latest"));
    }
}
