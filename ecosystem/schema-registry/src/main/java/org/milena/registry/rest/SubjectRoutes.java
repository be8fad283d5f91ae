package org.milena.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.milena.registry.RegistryView;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;

/** The routes under {@code /subjects} and {@code /compatibility}. */
final class SubjectRoutes {

    private SubjectRoutes() {
    }

    static void addTo(Routes routes) {
        routes.add("GET", "/subjects", SubjectRoutes::subjects);
        routes.add("POST", "/subjects/{subject}", call -> Response.of(json(call,
                call.view().lookUp(call.subject(), Call.schema(call.body()), call.flag("normalize"), call.flag("deleted")))));
        routes.add("DELETE", "/subjects/{subject}", SubjectRoutes::deleteSubject);
        routes.add("GET", "/subjects/{subject}/versions", SubjectRoutes::versions);
        routes.add("POST", "/subjects/{subject}/versions", SubjectRoutes::register);
        routes.add("GET", "/subjects/{subject}/versions/{version}", call -> Response.of(json(call, version(call))));
        routes.add("DELETE", "/subjects/{subject}/versions/{version}", call ->
                Response.of(IntNode.valueOf(call.editor().deleteVersion(call.subject(), call.version(), call.flag("permanent")))));
        routes.add("GET", "/subjects/{subject}/versions/{version}/schema", call -> Response.text(call.formatted(version(call).schema()).text()));
        routes.add("GET", "/subjects/{subject}/versions/{version}/referencedby", call ->
                call.page(call.view().referencedBy(call.subject(), call.version()).stream().map(SchemaVersion::id).distinct(), ArrayNode::add));
        routes.add("GET", "/subjects/{subject}/metadata", call -> {
            throw RegistryError.NOT_PERMITTED.exception("Schema metadata is not supported. Look the schema up by its version");
        });
        routes.add("POST", "/compatibility/subjects/{subject}/versions", call ->
                verdict(call, call.view().incompatibilities(call.subject(), Call.schema(call.body()))));
        routes.add("POST", "/compatibility/subjects/{subject}/versions/{version}", call ->
                verdict(call, call.view().incompatibilities(call.subject(), call.version(), Call.schema(call.body()))));
    }

    private static Response subjects(Call call) {
        RegistryView view = call.view();
        String prefix = call.subjectParameter("subjectPrefix");
        boolean deletedOnly = call.flag("deletedOnly");
        Set<String> excluded = new HashSet<>(deletedOnly ? view.subjects(prefix, false) : List.of());
        return call.page(view.subjects(prefix, deletedOnly || call.flag("deleted")).stream().filter(name -> !excluded.contains(name)),
                ArrayNode::add);
    }

    private static Response versions(Call call) {
        boolean deletedOnly = call.flag("deletedOnly");
        return call.page(call.view().versions(call.subject(), deletedOnly || call.flag("deleted")).stream()
                .filter(version -> version.deleted() || !deletedOnly).map(SchemaVersion::version), ArrayNode::add);
    }

    private static SchemaVersion version(Call call) {
        return call.view().version(call.subject(), call.version(), call.flag("deleted"));
    }

    private static Response register(Call call) {
        ObjectNode body = call.body();
        SchemaVersion version = call.editor().register(call.subject(), Call.schema(body), call.flag("normalize"), optional(body, "id", 0),
                optional(body, "version", 1));
        return Response.of(SchemaJson.object().put("id", version.id()));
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

    private static Response verdict(Call call, List<String> reasons) {
        ObjectNode verdict = SchemaJson.object().put("is_compatible", reasons.isEmpty());
        if (call.flag("verbose")) {
            reasons.forEach(verdict.putArray("messages")::add);
        }
        return Response.of(verdict);
    }

    static ObjectNode json(Call call, SchemaVersion version) {
        ObjectNode json = SchemaJson.write(new SchemaVersion(version.subject(), version.version(), version.id(), call.formatted(version.schema()),
                version.deleted()));
        return version.deleted() ? json.put("deleted", true) : json;
    }
}
