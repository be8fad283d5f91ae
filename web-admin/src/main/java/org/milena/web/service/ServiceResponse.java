package org.milena.web.service;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.Optional;

/** A complete response of a service, with any status. */
public record ServiceResponse(int status, String body) {

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Empty if the body is not JSON, such as an error page of the application server. */
    public Optional<JsonValue> json() {
        try (JsonReader reader = Json.createReader(new StringReader(body))) {
            return Optional.of(reader.readValue());
        } catch (JsonException e) {
            return Optional.empty();
        }
    }

    /** The body if it is a JSON object, otherwise an empty object. */
    public JsonObject object() {
        return json().filter(JsonObject.class::isInstance).map(JsonValue::asJsonObject).orElse(JsonValue.EMPTY_JSON_OBJECT);
    }

    /** The text of an error: {@code detail} of a problem, {@code message} of Connect and of a refused login, or else the status. */
    public String error() {
        JsonObject error = object();
        return error.getOrDefault("detail", error.get("message")) instanceof JsonString text ? text.getString() : "HTTP " + status;
    }
}
