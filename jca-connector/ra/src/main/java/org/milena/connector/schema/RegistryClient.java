package org.milena.connector.schema;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * The four registry requests that serializers need. Thread-safe, and without a cache. Each method throws {@link RegistryUnavailableException} if a
 * later attempt may succeed, and {@code IllegalArgumentException} with the registry's reason if it does not know or refuses the schema.
 */
final class RegistryClient {

    /** Not found, incompatible, too large and invalid. Without the registry's error code, such a status comes from a proxy or a wrong URL. */
    private static final Set<Integer> REFUSALS = Set.of(404, 409, 413, 422);

    /** A version of a subject that a schema imports under a name. */
    record Reference(String name, String subject, int version) {
    }

    /** A schema's type (AVRO, PROTOBUF or JSON), its text and its direct references. */
    record Schema(String type, String text, List<Reference> references) {
    }

    private final RegistryTransport transport;

    RegistryClient(RegistryTransport transport) {
        this.transport = transport;
    }

    /** The text of a Protobuf schema is its {@code FileDescriptorProto} in Base64. */
    Schema byId(int id, SchemaFormat format, String subject) {
        String query = "?subject=" + encoded(subject) + (format == SchemaFormat.PROTOBUF ? "&format=serialized" : "");
        Schema schema = schema(request("/schemas/ids/" + id + query, null, "schema " + id));
        if (!schema.type().equals(format.name())) {
            throw new IllegalArgumentException("Schema " + id + " has the type " + schema.type() + ", not " + format);
        }
        return schema;
    }

    Schema resolve(Reference reference) {
        String path = "/subjects/" + encoded(reference.subject()) + "/versions/" + reference.version() + "?deleted=true";
        return schema(request(path, null, "reference " + reference.name()));
    }

    /** Returns the id. Registering a schema again changes nothing. */
    int register(String subject, Schema schema) {
        return request("/subjects/" + encoded(subject) + "/versions", json(schema), "subject " + subject).getInt("id");
    }

    /** Returns the version's JSON, with {@code id} and {@code version}. */
    JsonObject lookUp(String subject, Schema schema) {
        return request("/subjects/" + encoded(subject), json(schema), "subject " + subject);
    }

    private JsonObject request(String path, String body, String what) {
        RegistryTransport.Response response;
        try {
            response = transport.send(path, body);
        } catch (IOException e) {
            throw new RegistryUnavailableException("The schema registry " + transport + " cannot be reached: " + e, e);
        }
        JsonObject json;
        try (JsonReader reader = Json.createReader(new StringReader(response.body()))) {
            json = reader.readObject();
        } catch (JsonException e) {
            throw new RegistryUnavailableException("The schema registry " + transport + " responded with status " + response.status()
                    + " and no JSON. Check schemaRegistryUrl and the credentials", e);
        }
        if (response.status() == 200) {
            return json;
        }
        String message = "The schema registry " + transport + " responded with status " + response.status() + " for " + what + ": "
                + json.getString("message", "no reason given");
        if (REFUSALS.contains(response.status()) && json.getInt("error_code", 404) != 404) {
            throw new IllegalArgumentException(message);
        }
        throw new RegistryUnavailableException(message, null);
    }

    private static Schema schema(JsonObject json) {
        List<Reference> references = json.get("references") instanceof List<?> list
                ? list.stream().map(JsonObject.class::cast)
                        .map(each -> new Reference(each.getString("name"), each.getString("subject"), each.getInt("version"))).toList()
                : List.of();
        return new Schema(json.getString("schemaType", "AVRO"), json.getString("schema"), references);
    }

    private static String json(Schema schema) {
        JsonObjectBuilder json = Json.createObjectBuilder().add("schemaType", schema.type()).add("schema", schema.text());
        JsonArrayBuilder references = Json.createArrayBuilder();
        for (Reference each : schema.references()) {
            references.add(Json.createObjectBuilder().add("name", each.name()).add("subject", each.subject()).add("version", each.version()));
        }
        return json.add("references", references).build().toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
