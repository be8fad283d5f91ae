package org.milena.web.reference;

/**
 * A query parameter, or a field of a request or response body.
 *
 * @param name        the full path of a nested field, e.g. {@code items[].retention.ms}
 * @param description empty if there is none
 */
public record Field(String name, String type, String description, boolean required) {
}
