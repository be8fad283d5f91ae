package org.milena.registry;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.store.RegistryState;
import org.milena.schema.format.InlineTags;
import org.milena.schema.format.InlineTags.Entity;
import org.milena.schema.format.ParsedSchema;

/** Reads the {@link InlineTags} of stored schemas, and passes those of one version on to the next. */
record SchemaTags(RegistryState state, SchemaParser parser) {

    /** A schema without the word is not parsed, so one that another registry has stored need not be valid. */
    Map<Entity, Set<String>> of(Schema schema) {
        return schema.text().contains("tags") ? read(schema, InlineTags::of) : Map.of();
    }

    /** Returns the schema with the tags that the previous version has on its records and fields of the same paths. */
    Schema inherit(Schema schema, SchemaVersion previous) {
        Map<Entity, Set<String>> tags = of(previous.schema());
        if (tags.isEmpty() || schema.text().isEmpty()) {
            return schema;
        }
        return schema.withText(read(schema, parsed -> InlineTags.add(parsed, tags)));
    }

    /** Returns a warning for each tagged path that the schema lacks. A renamed field may still need its tags, for example to be encrypted. */
    List<String> dropped(Schema schema, SchemaVersion previous) {
        Set<Entity> kept = of(schema).keySet();
        return of(previous.schema()).keySet().stream().filter(entity -> !kept.contains(entity))
                .map(entity -> "Version " + previous.version() + ": The tags of '" + entity.path() + "' were not propagated, because the new schema "
                        + "does not have that path.").toList();
    }

    private <T> T read(Schema schema, Function<ParsedSchema, T> work) {
        try {
            return parser.with(state, schema, work);
        } catch (IllegalArgumentException e) {
            throw SchemaParser.invalid("Its tags cannot be read: " + e.getMessage());
        }
    }
}
