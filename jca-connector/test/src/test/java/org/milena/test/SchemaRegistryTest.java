package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.cdi.SendException;

/** The test broker's registry, over HTTP. None of its libraries is on this test's class path. */
@MilenaTest
class SchemaRegistryTest {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final TestBroker broker;

    SchemaRegistryTest(TestBroker broker) {
        this.broker = broker;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO     | {'type':'record','name':'Order','fields':[{'name':'amount','type':'int'}]}
            JSON     | {'type':'object','properties':{'amount':{'type':'integer'}}}
            PROTOBUF | syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; message Order { google.protobuf.Timestamp amount = 1; }
            """)
    void aSchemaIsRegisteredAndFound(String type, String schema) throws Exception {
        int id = register("orders%2F" + type, type, schema);

        assertThat(request("GET", "/schemas/ids/" + id, "").body()).contains("amount");
        assertThat(request("GET", "/subjects", "").body()).contains("\"orders/" + type + "\"");
    }

    @Test
    void anErrorHasConfluentsForm() throws Exception {
        HttpResponse<String> response = request("GET", "/subjects/missing/versions", "");

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/vnd.schemaregistry.v1+json");
        assertThat(response.body()).contains("\"error_code\":40401");
        assertThat(request("HEAD", "/subjects", "").statusCode()).isEqualTo(200);
    }

    @Test
    void theBrokerValidatesRecordsWithIt() throws Exception {
        broker.createTopic("validated", 1, Map.of("milena.value.schema.validation", "id"));
        int id = register("validated-value", "AVRO", "'int'");

        broker.send("validated", null, ByteBuffer.allocate(6).putInt(1, id));

        assertThatThrownBy(() -> broker.send("validated", null, "no schema")).isInstanceOfSatisfying(SendException.class,
                failure -> assertThat(failure.errorCode()).isEqualTo("INVALID_RECORD"));
    }

    /** In the schema, single quotes stand for double ones. */
    private int register(String subject, String type, String schema) throws IOException, InterruptedException {
        HttpResponse<String> response = request("POST", "/subjects/" + subject + "/versions",
                "{\"schemaType\":\"" + type + "\",\"schema\":\"" + schema.replace("'", "\\\"") + "\"}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Integer.parseInt(response.body().replaceFirst(".*?\"id\":(\\d+).*", "$1"));
    }

    private HttpResponse<String> request(String method, String path, String body) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(broker.schemaRegistryUrl() + path)).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }
}
