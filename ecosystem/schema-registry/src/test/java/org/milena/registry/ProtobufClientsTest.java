package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.rest.Request;
import org.milena.schema.SchemaType;
import org.milena.schema.format.Schemas;
import org.milena.schema.wire.SchemaId;

/** The ids that clients get for their spellings of a Protobuf file. */
class ProtobufClientsTest {

    private static final String PROTO3 = "syntax = 'proto3'; ";
    private static final String ENTRY = "message M { repeated TagsEntry tags = 1;"
            + " message TagsEntry { option map_entry = true; string key = 1; string value = 2; } ";

    private static EmbeddedBroker broker;
    private static ApiClient api;

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory);
        api = ApiClient.of(broker);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static ObjectNode proto(String text) {
        return ApiClient.schema(PROTO3 + text).put("schemaType", "PROTOBUF");
    }

    private static int post(String client, String path, boolean normalize, ObjectNode body) throws Exception {
        return SchemaJson.parse(api.api().handle(new Request(api.caller(), "POST", "/subjects/" + path, "normalize=" + normalize, "application/json",
                new ByteArrayInputStream(SchemaJson.bytes(body)), Map.of("Confluent-Client-Version", client + "/1")::get)).body()).get("id").asInt();
    }

    private static String secondNestedMessage(int id) throws Exception {
        return api.registry().parsed(api.registry().find(SchemaId.of(id), null).orElseThrow().schema()).messageName(new byte[] {4, 0, 2}, 0);
    }

    @Test
    void eachNumberingOfSiblingsHasItsOwnId() throws Exception {
        String text = ENTRY + "message Paid {} message Refunded {} }";
        ObjectNode descriptor = proto("").put("schema", Schemas.parse(SchemaType.PROTOBUF, PROTO3 + text, List.of()).serializedText());
        int counted = post("python", "events/versions", true, descriptor);
        assertThat(post("java", "events", true, proto(text))).isEqualTo(counted);

        int skipped = post("java", "events/versions", true, proto(text));

        assertThat(secondNestedMessage(counted)).isEqualTo("M.Paid");
        assertThat(secondNestedMessage(skipped)).isEqualTo("M.Refunded");
        api.ok("PUT /config/events", "{'normalize':true}");
        for (String path : List.of("events", "events/versions")) {
            assertThat(post("javascript", path, false, descriptor)).isEqualTo(post("java", path, true, proto(text))).isEqualTo(skipped);
            assertThat(post("python", path, true, descriptor)).isEqualTo(post("java", path, false, proto(text))).isEqualTo(counted);
        }
    }

    @Test
    void aCheckWarnsOfAFileThatClientsNumberDifferently() {
        String check = "POST /compatibility/subjects/warned/versions/latest";
        ObjectNode mapFirst = proto("message W { map<string, string> tags = 1; message Paid {} message Refunded {} }");
        int id = api.register("warned", mapFirst);
        assertThat(api.modern().ok(check, mapFirst)).containsOnlyOnce("MAP_BEFORE_NESTED_MESSAGES");

        ObjectNode mapLast = proto("message W { message Paid {} message Refunded {} map<string, string> tags = 1; }");
        assertThat(api.modern().ok(check, mapLast)).doesNotContain("warnings");
        assertThat(api.register("warned", mapLast)).isEqualTo(id);
    }

    @Test
    void refuseAmbiguousRefusesSuchAFileEvenIfItHasAnId() {
        ObjectNode mapFirst = proto("message S { map<string, string> tags = 1; message Paid {} message Refunded {} }");
        ObjectNode mapLast = proto("message S { message Paid {} message Refunded {} map<string, string> tags = 1; }");
        api.ok("PUT /config/strict", "{'refuseAmbiguous':true}");

        assertThat(api.fails(42201, "POST /subjects/strict/versions", mapFirst)).contains("S.Paid", "S.Refunded", "refuseAmbiguous");
        int id = api.register("strict", mapLast);
        api.fails(42201, "POST /subjects/strict/versions", mapFirst);
        assertThat(api.ok("POST /compatibility/subjects/strict/versions/latest", mapFirst)).contains("'is_compatible':false");
        api.ok("PUT /config/strict", "{'refuseAmbiguous':false}");
        assertThat(api.register("strict", mapFirst)).isEqualTo(id);
    }

    @Test
    void aSchemaIsFoundInOtherSpellings() throws Exception {
        int map = api.register("map", proto("message M { map<string, string> tags = 1; message Line {} }"));
        assertThat(post("java", "map", true, proto(ENTRY + "message Line {} }"))).isEqualTo(map);
        int entry = api.register("entry", proto(ENTRY + "message Line {} }"));
        assertThat(post("java", "entry/versions", true, proto(ENTRY + "message Line {} }"))).isEqualTo(entry);
        int oneof = api.register("oneof", proto("message M { oneof o { int32 a = 1; } int32 b = 2; }"));
        assertThat(post("java", "oneof", false, proto("message M { int32 b = 2; oneof o { int32 a = 1; } }"))).isEqualTo(oneof);
        int storedByRelease03 = api.register("escape", proto("option java_package = 'Ã©';"));
        assertThat(api.register("escape", proto("option java_package = '\\303\\251';"))).isEqualTo(storedByRelease03);
    }

    @Test
    void aFileMayImportMoreThanAHundredOthers() {
        api.register("part", proto(""));
        ObjectNode body = proto("");
        for (int i = 0; i < 112; i++) {
            ApiClient.referring(body, "f" + i, "part", 1).put("schema", body.get("schema").asText() + "import 'f" + i + "';");
        }
        assertThat(api.ok("GET /schemas/ids/" + api.register("all", body))).contains("import 'f111'");
    }
}
