package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;

/** The registry's inline tags and {@code format=ignore_extensions}, with the libraries of the deployed EAR. */
@SecondTier
@Order(Servers.AFTER_SERVICES)
class SchemaTagsIT {

    private static final String VERSIONS = "/milena/registry/subjects/tagged/versions";

    @Test
    void tagsArePropagatedAndFoundAndExtensionsAreRemoved() throws Exception {
        SqlOnServer client = new SqlOnServer(Servers.SHARED.withMilena());
        client.administer("POST", VERSIONS, protobuf("message M { optional string a = 1 [(confluent.field_meta).tags = \"PII\"]; }"));
        client.administer("POST", VERSIONS, protobuf("message M { optional string a = 1; extensions 100 to 199; }"));

        JsonObject latest = client.administer("GET", VERSIONS + "/2?findTags=PII&format=ignore_extensions", "");
        assertThat(latest.get("schemaTags").toString()).contains("\"entityPath\":\"M.a\"");
        assertThat(latest.get("schema").getAsString()).contains("PII").doesNotContain("extensions");
    }

    private static String protobuf(String messages) {
        return new Gson().toJson(Map.of("schemaType", "PROTOBUF", "schema", "syntax = \"proto2\"; " + messages, "propagateSchemaTags", true));
    }
}
