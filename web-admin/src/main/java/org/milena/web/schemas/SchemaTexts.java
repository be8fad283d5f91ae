package org.milena.web.schemas;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.records.content.PlainText;
import org.milena.registry.Registry;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaJson;
import org.milena.web.page.Texts;

/** Texts that several schema pages show. */
final class SchemaTexts {

    private SchemaTexts() {
    }

    static String of(String key, Object... values) {
        return Texts.of("Schemas", key, values);
    }

    /** The schema over several lines. One that was adopted from another registry and cannot be parsed is shown as it is stored. */
    static String pretty(Registry registry, Schema schema) {
        try {
            return registry.parsed(schema).prettyText();
        } catch (RegistryException e) {
            return schema.text();
        }
    }

    static String visible(Registry registry, Schema schema) {
        return PlainText.escapeInvisible(pretty(registry, schema));
    }

    /** Empty for an object without members. */
    static String visible(ObjectNode json) {
        return json.isEmpty() ? "" : PlainText.escapeInvisible(json.toPrettyString().replace("\r\n", "\n"));
    }

    /** The metadata and the rule set; empty if there are none. */
    static String contract(Schema schema) {
        return visible(schema.contract().addTo(SchemaJson.object()));
    }

    /** Compares the texts, each followed by its references, metadata and rules. */
    static Difference difference(Registry registry, Schema left, Schema right) {
        return Difference.of(complete(registry, left), complete(registry, right));
    }

    private static String complete(Registry registry, Schema schema) {
        return Stream.of(pretty(registry, schema).stripTrailing(), ReferenceLines.write(schema.references()), contract(schema))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining("\n\n"));
    }

    /**
     * Why schemas cannot be registered here; null if they can.
     *
     * @param subject null for the registry as a whole
     */
    static String restriction(Registry registry, RegistryView view, String subject) {
        if (registry.status() == Registry.Status.FOREIGN) {
            return of("restricted.foreign");
        }
        Mode mode = view.mode(subject);
        return mode == Mode.READWRITE ? null : mode == Mode.IMPORT ? of("restricted.import") : of("restricted.mode", mode);
    }
}
