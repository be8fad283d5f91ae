package org.milena.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Compatibility;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.SchemaGuids;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;

/** The routes under {@code /subjects} and {@code /compatibility}. */
final class SubjectRoutes {

    private SubjectRoutes() {
    }

    static void addTo(Routes routes) {
        routes.add("GET", "/subjects", SubjectRoutes::subjects);
        routes.add("POST", "/subjects/{subject}", call -> Response.of(json(call,
                call.view().lookUp(call.subject(), Call.schema(call.body()), call.sender(), call.flag("deleted")))));
        routes.add("DELETE", "/subjects/{subject}", SubjectRoutes::deleteSubject);
        routes.add("GET", "/subjects/{subject}/versions", SubjectRoutes::versions);
        routes.add("POST", "/subjects/{subject}/versions", SubjectRoutes::register);
        routes.add("GET", "/subjects/{subject}/versions/{version}", SubjectRoutes::describe);
        routes.add("DELETE", "/subjects/{subject}/versions/{version}", call ->
                Response.of(IntNode.valueOf(call.editor().deleteVersion(call.subject(), call.version(), call.flag("permanent")))));
        routes.add("GET", "/subjects/{subject}/versions/{version}/schema", call -> Response.text(call.formatted(version(call).schema()).text()));
        routes.add("GET", "/subjects/{subject}/versions/{version}/referencedby", call ->
                call.page(call.view().referencedBy(call.subject(), call.version()).stream().map(SchemaVersion::id).distinct(), ArrayNode::add));
        routes.add("GET", "/subjects/{subject}/metadata", SubjectRoutes::latestWithMetadata);
        routes.add("POST", "/compatibility/subjects/{subject}/versions", call ->
                verdict(call, call.view().check(call.subject(), Call.schema(call.body()))));
        routes.add("POST", "/compatibility/subjects/{subject}/versions/{version}", call ->
                verdict(call, call.view().check(call.subject(), call.version(), Call.schema(call.body()))));
    }

    private static Response subjects(Call call) {
        RegistryView view = call.view();
        String prefix = call.subjectPrefix();
        boolean deletedOnly = call.flag("deletedOnly");
        Set<String> excluded = new HashSet<>(deletedOnly ? view.subjects(prefix, false) : List.of());
        return call.page(view.subjects(prefix, deletedOnly || call.flag("deleted")).stream().filter(name -> !excluded.contains(name)),
                ArrayNode::add);
    }

    private static Response versions(Call call) {
        boolean deletedOnly = call.flag("deletedOnly");
        int deletedSign = call.flag("deletedAsNegative") ? -1 : 1;
        return call.page(call.view().versions(call.subject(), deletedOnly || call.flag("deleted")).stream()
                .filter(version -> version.deleted() || !deletedOnly)
                .map(version -> version.deleted() ? deletedSign * version.version() : version.version()), ArrayNode::add);
    }

    private static Response describe(Call call) {
        SchemaVersion version = version(call);
        return Response.of(call.withFoundTags(json(call, version), version.schema()));
    }

    private static SchemaVersion version(Call call) {
        return call.view().version(call.subject(), call.version(), call.flag("deleted"));
    }

    private static Response latestWithMetadata(Call call) {
        List<String> keys = call.parameters("key");
        List<String> values = call.parameters("value");
        if (keys.size() != values.size()) {
            throw RegistryError.BAD_REQUEST.exception("Each parameter key needs one parameter value");
        }
        Map<String, String> properties = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            properties.put(keys.get(i), values.get(i));
        }
        return Response.of(json(call, call.view().latestWith(call.subject(), properties, call.flag("deleted"))));
    }

    /** A serializer executes the rules in the response, so every client gets the whole schema if it has any. */
    private static Response register(Call call) {
        ObjectNode body = call.body();
        Integer id = optional(body, "id", 0);
        SchemaVersion version = call.editor().register(call.subject(), Call.schema(body), call.sender(), id, id == null ? null : guid(body),
                optional(body, "version", 1), body.path("propagateSchemaTags").asBoolean());
        if (call.isTolerant()) {
            return Response.of(json(call, version));
        }
        return Response.of(version.schema().ruleSetJson() == null ? SchemaJson.object().put("id", version.id())
                : json(call, version).without("subject"));
    }

    private static UUID guid(JsonNode body) {
        if (!SchemaJson.isFilled(body.path("guid"))) {
            return null;
        }
        return SchemaGuids.parse(body.get("guid").asText())
                .orElseThrow(() -> RegistryError.INVALID_SCHEMA.exception("The member 'guid' must be a UUID"));
    }

    /** Clients send null, -1 or version 0 for "none". */
    private static Integer optional(JsonNode body, String name, int lowest) {
        JsonNode value = body.path(name);
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (!value.isInt()) {
            throw RegistryError.INVALID_SCHEMA.exception("The member '" + name + "' must be an integer of at most " + Integer.MAX_VALUE);
        }
        return value.asInt() < lowest ? null : Integer.valueOf(value.asInt());
    }

    private static Response deleteSubject(Call call) {
        ArrayNode versions = SchemaJson.array();
        call.editor().deleteSubject(call.subject(), call.flag("permanent")).forEach(versions::add);
        return Response.of(versions);
    }

    /** Warnings have a member of their own, because Confluent's Java client takes any message for a refusal. */
    private static Response verdict(Call call, Compatibility result) {
        ObjectNode verdict = SchemaJson.object().put("is_compatible", result.reasons().isEmpty());
        if (call.flag("verbose")) {
            result.reasons().forEach(verdict.putArray("messages")::add);
        }
        if (call.isTolerant()) {
            result.warnings().forEach(warning -> verdict.withArrayProperty("warnings").add(warning));
        }
        return Response.of(verdict);
    }

    static ObjectNode json(Call call, SchemaVersion version) {
        ObjectNode json = SchemaJson.write(version.withSchema(call.formatted(version.schema())));
        if (call.isTolerant()) {
            json.put("guid", version.guid().toString());
        }
        return version.deleted() ? json.put("deleted", true) : json;
    }
}
