package org.milena.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.milena.common.http.HttpResponse;

/**
 * A client of a schema registry with Confluent's REST API. It is thread-safe, holds no resources, and neither caches nor retries. Every method
 * throws {@link RegistryException}; a subject, version or id that does not exist gives an empty result instead.
 */
public final class RegistryClient {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int NOT_FOUND = 404;

    private final RegistryAccess access;

    public RegistryClient(RegistryAccess access) {
        this.access = access;
    }

    public List<String> subjects() {
        List<String> subjects = new ArrayList<>();
        send("GET", "/subjects", null).forEach(subject -> subjects.add(subject.asText()));
        return subjects;
    }

    /** @param subject a subject that has the schema, or null; a user with rights on only some subjects must give it */
    public Optional<Schema> byId(int id, String subject) {
        return find("GET", "/schemas/ids/" + id + (subject == null ? "" : "?subject=" + encode(subject)), null).map(RegistryClient::schema);
    }

    public Optional<Version> latest(String subject) {
        return find("GET", "/subjects/" + encode(subject) + "/versions/latest", null).map(RegistryClient::version);
    }

    /** Also finds a soft-deleted version, which a schema may still refer to. */
    public Optional<Version> version(String subject, int version) {
        return find("GET", "/subjects/" + encode(subject) + "/versions/" + version + "?deleted=true", null).map(RegistryClient::version);
    }

    /** Finds the version of a subject that has this schema. */
    public Optional<Version> lookUp(String subject, Schema schema) {
        return find("POST", "/subjects/" + encode(subject), body(schema)).map(RegistryClient::version);
    }

    /** Registers a schema unless the subject already has it, and returns its id. */
    public int register(String subject, Schema schema) {
        return send("POST", "/subjects/" + encode(subject) + "/versions", body(schema)).path("id").asInt();
    }

    /**
     * Sends any other request.
     *
     * @param path begins with a slash; its variable parts must be {@link #encode encoded}
     * @param body null for none
     */
    public JsonNode send(String method, String path, JsonNode body) {
        HttpResponse response;
        try {
            response = ServiceRequests.send(method, URI.create(access.url() + path),
                    access.user() == null ? null : Urls.basic(access.user(), access.password()), body == null ? null : body.toString());
        } catch (IOException e) {
            throw new RegistryException(0, 0, "The schema registry at " + access.url() + " cannot be reached: " + e, e);
        }
        JsonNode json = parse(response.body());
        if (response.isSuccess() && !json.isMissingNode()) {
            return json;
        }
        throw new RegistryException(response.status(), json.path("error_code").asInt(), "The schema registry at " + access.url() + " returned HTTP "
                + response.status() + ": " + json.path("message").asText("the response is not that of a schema registry"), null);
    }

    /** Encodes one segment of a path, or the value of a query parameter. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Optional<JsonNode> find(String method, String path, JsonNode body) {
        try {
            return Optional.of(send(method, path, body));
        } catch (RegistryException e) {
            if (e.errorCode() / 100 == NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    private static ObjectNode body(Schema schema) {
        ObjectNode body = JSON.createObjectNode().put("schemaType", schema.type()).put("schema", schema.text());
        ArrayNode references = body.putArray("references");
        schema.references().forEach(r -> references.addObject().put("name", r.name()).put("subject", r.subject()).put("version", r.version()));
        return body;
    }

    private static Schema schema(JsonNode json) {
        List<Reference> references = new ArrayList<>();
        json.path("references").forEach(r -> references.add(new Reference(r.path("name").asText(), r.path("subject").asText(),
                r.path("version").asInt())));
        return new Schema(json.path("schemaType").asText("AVRO"), json.path("schema").asText(), references);
    }

    private static Version version(JsonNode json) {
        return new Version(json.path("subject").asText(), json.path("version").asInt(), json.path("id").asInt(), schema(json));
    }

    /** A schema, whose type is {@code AVRO}, {@code JSON} or {@code PROTOBUF}. */
    public record Schema(String type, String text, List<Reference> references) {

        public Schema {
            references = List.copyOf(references);
        }
    }

    /** A version of another subject that a schema uses under {@code name}. */
    public record Reference(String name, String subject, int version) {
    }

    /** One version of a subject. */
    public record Version(String subject, int version, int id, Schema schema) {
    }
}
