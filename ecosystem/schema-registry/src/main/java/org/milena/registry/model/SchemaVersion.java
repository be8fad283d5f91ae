package org.milena.registry.model;

/**
 * One version of a subject.
 *
 * @param deleted whether it is soft-deleted: hidden from lists and compatibility checks, but still found by its id
 */
public record SchemaVersion(String subject, int version, int id, Schema schema, boolean deleted) {

    public SchemaVersion softDeleted() {
        return new SchemaVersion(subject, version, id, schema, true);
    }
}
