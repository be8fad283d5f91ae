package org.milena.registry.model;

/**
 * A schema's reference to a version of a subject.
 *
 * @param name an Avro type's full name, the path of a Protobuf import, or the URI in a JSON Schema's {@code $ref}
 */
public record Reference(String name, String subject, int version) {
}
