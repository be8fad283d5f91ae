package org.milena.connect.migration;

import static org.milena.service.RegistryClient.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.service.RegistryClient;
import org.milena.service.RegistryException;

/**
 * Copies another registry's schemas through the REST API, once. Records refer to schemas by id, so ids and versions are kept, and soft-deleted
 * versions are copied too. Versions that the target already has are skipped, so a second import adds only what is new.
 */
final class SchemaImporter {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(40);
    private static final int NOT_FOUND = 404;

    private final RegistryClient source;
    private final RegistryClient target;
    private final long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
    private final Set<List<Object>> visited = new HashSet<>();
    /** The subjects that are in IMPORT mode now, and their own modes before. */
    private final Map<String, JsonNode> importing = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    SchemaImporter(RegistryClient source, RegistryClient target) {
        this.source = source;
        this.target = target;
    }

    /** Returns the warnings. */
    List<String> run() {
        try {
            List<String> subjects = new ArrayList<>(texts(source.send("GET", "/subjects?deleted=true", null)));
            if (subjects.removeIf(subject -> subject.startsWith(":."))) {
                warnings.add("Subjects in contexts were not copied, because Milena's registry has no contexts.");
            }
            try {
                subjects.forEach(subject -> versions(source, subject, true).forEach(version -> copy(subject, version)));
            } finally {
                importing.forEach(this::restoreMode);
            }
            subjects.forEach(this::copyDeletionsAndConfig);
            return warnings;
        } catch (RegistryException e) {
            throw new MigrationException(e.isRetriable() ? MigrationException.UPSTREAM : MigrationException.CONFLICT,
                    "The schemas cannot be copied. " + e.getMessage());
        }
    }

    private void copy(String subject, int number) {
        if (!visited.add(List.of(subject, number))) {
            return;
        }
        checkTime();
        RegistryClient.Version version = source.version(subject, number).orElseThrow(() -> new MigrationException(MigrationException.CONFLICT,
                "The source's registry does not return version " + number + " of the subject " + subject + "."));
        RegistryClient.Version present = target.version(subject, number).orElse(null);
        if (present != null && (present.id() != version.id() || !isSame(present, version))) {
            throw new MigrationException(MigrationException.CONFLICT, "Version " + number + " of the subject " + subject + " is another schema in "
                    + "Milena's registry, so migrated records could be misread. Delete the subject there permanently, or migrate without schemas.");
        }
        if (present != null) {
            return;
        }
        version.schema().references().forEach(reference -> copy(reference.subject(), reference.version()));
        if (!importing.containsKey(subject)) {
            JsonNode before = find(target, "GET", "/mode/" + encode(subject));
            setMode(subject, "IMPORT");
            importing.put(subject, before);
        }
        target.send("POST", "/subjects/" + encode(subject) + "/versions", body(version.schema()).put("id", version.id()).put("version", number));
    }

    /** Two registries both start with id 1, so equal ids prove nothing. The target may have formatted the text differently. */
    private boolean isSame(RegistryClient.Version present, RegistryClient.Version wanted) {
        return present.schema().equals(wanted.schema()) || wanted.id()
                == find(target, "POST", "/subjects/" + encode(wanted.subject()) + "?deleted=true", body(wanted.schema())).path("id").asInt();
    }

    private static ObjectNode body(RegistryClient.Schema schema) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("schemaType", schema.type()).put("schema", schema.text());
        ArrayNode references = body.putArray("references");
        schema.references().forEach(each -> references.addObject().put("name", each.name()).put("subject", each.subject())
                .put("version", each.version()));
        return body;
    }

    private void restoreMode(String subject, JsonNode before) {
        if (before.has("mode") && !before.get("mode").asText().equals("IMPORT")) {
            setMode(subject, before.get("mode").asText());
        } else {
            find(target, "DELETE", "/mode/" + encode(subject));
        }
    }

    private void setMode(String subject, String mode) {
        target.send("PUT", "/mode/" + encode(subject) + "?force=true", JsonNodeFactory.instance.objectNode().put("mode", mode));
    }

    private void copyDeletionsAndConfig(String subject) {
        checkTime();
        List<Integer> live = versions(source, subject, false);
        for (int version : versions(target, subject, false)) {
            if (!live.contains(version) && visited.contains(List.of(subject, version))) {
                try {
                    target.send("DELETE", "/subjects/" + encode(subject) + "/versions/" + version, null);
                } catch (RegistryException e) {
                    warnings.add("Version " + version + " of the subject " + subject + " is deleted only in the source. " + e.getMessage());
                }
            }
        }
        String level = compatibility(source, subject);
        if (!live.isEmpty() && !level.isEmpty() && !level.equals(compatibility(target, subject))) {
            target.send("PUT", "/config/" + encode(subject), JsonNodeFactory.instance.objectNode().put("compatibility", level));
        }
    }

    private static String compatibility(RegistryClient registry, String subject) {
        return find(registry, "GET", "/config/" + encode(subject) + "?defaultToGlobal=true").path("compatibilityLevel").asText();
    }

    private static List<Integer> versions(RegistryClient registry, String subject, boolean deletedToo) {
        return find(registry, "GET", "/subjects/" + encode(subject) + "/versions?deleted=" + deletedToo).valueStream().map(JsonNode::asInt)
                .sorted().toList();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    private static JsonNode find(RegistryClient registry, String method, String path) {
        return find(registry, method, path, null);
    }

    private static JsonNode find(RegistryClient registry, String method, String path, JsonNode body) {
        try {
            return registry.send(method, path, body);
        } catch (RegistryException e) {
            if (e.status() == NOT_FOUND && !e.isRetriable()) {
                return MissingNode.getInstance();
            }
            throw e;
        }
    }

    private void checkTime() {
        if (System.nanoTime() - deadline > 0) {
            throw new MigrationException(MigrationException.UPSTREAM, "Copying the schemas takes more than " + TIME_LIMIT.toSeconds()
                    + " seconds. Try again to continue. For a large registry, omit its URL so that the topic _schemas is mirrored.");
        }
    }
}
