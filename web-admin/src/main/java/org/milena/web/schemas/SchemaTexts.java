package org.milena.web.schemas;

import org.milena.records.content.PlainText;
import org.milena.registry.Registry;
import org.milena.registry.RegistryView;
import org.milena.registry.model.Mode;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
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
        return PlainText.visible(pretty(registry, schema));
    }

    /** Compares the texts, each followed by its references. */
    static Difference difference(Registry registry, Schema left, Schema right) {
        return Difference.of(withReferences(registry, left), withReferences(registry, right));
    }

    private static String withReferences(Registry registry, Schema schema) {
        return pretty(registry, schema).stripTrailing() + (schema.references().isEmpty() ? "" : "\n\n" + ReferenceLines.write(schema.references()));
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
