package org.milena.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.SchemaJson;

/**
 * An HTTP response.
 *
 * @param body in UTF-8
 */
public record Response(int status, byte[] body) {

    private static final int OK = 200;
    private static final String REGISTRY_JSON = "application/vnd.schemaregistry.v1+json";

    static Response of(JsonNode json) {
        return new Response(OK, SchemaJson.bytes(json));
    }

    static Response text(String text) {
        return new Response(OK, text.getBytes(StandardCharsets.UTF_8));
    }

    static Response error(RegistryException failure) {
        return error(failure.error().status(), failure.error().code(), failure.getMessage());
    }

    public static Response error(int status, int code, String message) {
        return new Response(status, SchemaJson.bytes(SchemaJson.object().put("error_code", code).put("message", message)));
    }

    /** @param accept the request's Accept header; null if there is none */
    public static String contentType(String accept) {
        if (accept == null || accept.contains(REGISTRY_JSON)) {
            return REGISTRY_JSON;
        }
        return accept.contains("application/vnd.schemaregistry+json") ? "application/vnd.schemaregistry+json"
                : accept.contains("application/json") ? "application/json" : REGISTRY_JSON;
    }
}
