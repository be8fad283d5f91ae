package org.milena.records.schema;

import java.util.List;

/** Parses schemas of all formats, within the {@link SchemaLimits}. */
public final class Schemas {

    private Schemas() {
    }

    /**
     * Parses a schema that is about to be registered.
     *
     * @param dependencies every schema that it refers to, directly or indirectly, each after its own dependencies; a repeated name is ignored
     */
    public static ParsedSchema parse(SchemaType type, String text, List<Dependency> dependencies) throws InvalidSchemaException {
        return parse(type, text, dependencies, true);
    }

    /**
     * Parses a schema that a registry has already accepted. Older registries accepted mistakes that do not affect the data, such as invalid
     * Avro names and defaults.
     */
    public static ParsedSchema parseStored(SchemaType type, String text, List<Dependency> dependencies) throws InvalidSchemaException {
        return parse(type, text, dependencies, false);
    }

    private static ParsedSchema parse(SchemaType type, String text, List<Dependency> dependencies, boolean strict) throws InvalidSchemaException {
        SchemaLimits.check(type, text, dependencies);
        try {
            ParsedSchema schema = switch (type) {
                case AVRO -> AvroSchema.parse(text, dependencies, strict);
                case PROTOBUF -> ProtobufSchema.parse(text, dependencies);
                case JSON -> JsonSchema.parse(text, dependencies, strict);
            };
            if (strict) { // the canonical text is what is stored and parsed again, and it can be longer or deeper
                SchemaLimits.check(type, schema.canonicalText(), dependencies);
            }
            return schema;
        } catch (StackOverflowError e) { // a chain of named types or references needs no brackets, and the libraries follow it recursively
            throw new InvalidSchemaException("The schema's types or references are nested too deeply");
        }
    }
}
