package org.milena.web.rest.view;

import org.milena.web.rest.json.InvalidFieldException;

/**
 * The schema with which a key or value is encoded. Every member is optional.
 *
 * @param subject null for the topic's name with {@code -key} or {@code -value}
 * @param version null for the latest
 * @param message the Protobuf message; null for the schema's first
 */
public record NewRecordSchemaInput(Integer id, String subject, Integer version, String message) {

    public NewRecordSchemaInput {
        if (id != null && (subject != null || version != null)) {
            throw new InvalidFieldException("id", "cannot be combined with subject or version");
        }
        if (id != null && id < 1) {
            throw new InvalidFieldException("id", "must be 1 or more");
        }
        if (version != null && version < 1) {
            throw new InvalidFieldException("version", "must be 1 or more. Omit it for the latest version");
        }
        if (subject != null && subject.isEmpty()) {
            throw new InvalidFieldException("subject", "must not be empty");
        }
    }
}
