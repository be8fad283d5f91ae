package org.milena.registry.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.registry.RegistryView;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaJson;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.schema.SchemaType;

/** The routes under {@code /schemas}. */
final class SchemaRoutes {

    /** Characters of schema text in one list, which is built in memory. */
    private static final int MAX_LISTED_LENGTH = 16_000_000;

    private SchemaRoutes() {
    }

    static void addTo(Routes routes) {
        routes.add("GET", "/schemas", SchemaRoutes::all);
        routes.add("GET", "/schemas/types", call -> call.page(Arrays.stream(SchemaType.values()).map(SchemaType::name), ArrayNode::add));
        routes.add("GET", "/schemas/ids/{id}", SchemaRoutes::byId);
        routes.add("GET", "/schemas/ids/{id}/schema", call ->
                Response.text(call.formatted(call.viewOfId().byId(call.id(), call.subjectOfId()).schema()).text()));
        routes.add("GET", "/schemas/ids/{id}/subjects", call -> call.page(versions(call).map(SchemaVersion::subject).distinct(), ArrayNode::add));
        routes.add("GET", "/schemas/ids/{id}/versions", call ->
                call.page(versions(call), (array, each) -> array.addObject().put("subject", each.subject()).put("version", each.version())));
        routes.add("GET", "/schemas/guids/{guid}", SchemaRoutes::byId);
        routes.add("GET", "/schemas/guids/{guid}/ids", SchemaRoutes::idsOfGuid);
    }

    /** The client may not know which context has the schema, so its references are qualified. */
    private static Response byId(Call call) {
        RegistryView view = call.viewOfId();
        SchemaVersion version = view.byId(call.id(), call.subjectOfId());
        Schema schema = Call.withQualifiedReferences(call.formatted(version.schema()));
        ObjectNode json = call.isTolerant() ? SchemaJson.write(version.withSchema(schema)).put("guid", version.guid().toString())
                : SchemaJson.write(schema, SchemaJson.object());
        call.withFoundTags(json, version.schema());
        return Response.of(call.flag("fetchMaxId") ? json.put("maxId", view.highestId(schema.context())) : json);
    }

    private static Response idsOfGuid(Call call) {
        RegistryView view = call.view();
        return call.page(Stream.concat(Stream.of(view.byId(call.id(), null)), view.versionsInAllContexts(call.id()).stream())
                .map(each -> SchemaJson.object().put("context", SubjectNames.displayName(each.schema().context())).put("id", each.id()))
                .distinct(), ArrayNode::add);
    }

    private static Stream<SchemaVersion> versions(Call call) {
        return call.view().versionsOf(call.id(), call.subjectOfId(), call.flag("deleted")).stream();
    }

    private static Response all(Call call) {
        RegistryView view = call.view().withoutAliases();
        boolean deleted = call.flag("deleted");
        boolean latestOnly = call.flag("latestOnly");
        String prefix = call.subjectPrefix();
        String ruleType = call.parameter("ruleType");
        Map<String, List<String>> aliases = call.flag("aliases") ? view.aliases(prefix) : Map.of();
        Stream<SchemaVersion> versions = view.subjects(aliases.isEmpty() ? prefix : SubjectNames.ALL_CONTEXTS, deleted).stream()
                .filter(subject -> SubjectNames.matches(subject, prefix) || aliases.containsKey(subject))
                .flatMap(name -> latestOnly ? Stream.of(view.version(name, RegistryView.LATEST, deleted)) : view.versions(name, deleted).stream())
                .filter(version -> ruleType.isEmpty() || version.schema().contract().ofEachRule("type").contains(ruleType));
        long[] length = {0};
        return call.page(versions, (array, version) -> {
            List<String> names = aliases.getOrDefault(version.subject(), List.of());
            length[0] += version.schema().text().length() + version.schema().contract().length() + names.stream().mapToInt(String::length).sum();
            if (length[0] > MAX_LISTED_LENGTH) {
                throw RegistryError.BAD_REQUEST.exception("The list is too large. Request it in pages, with offset and a limit of at most "
                        + array.size());
            }
            ObjectNode json = SubjectRoutes.json(call, version);
            names.forEach(alias -> json.withArrayProperty("aliases").add(alias));
            array.add(json);
        });
    }
}
