package org.milena.web.security;

import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** One field of a form or REST request cannot be used. The message is in the language of the page, and in English for REST. */
public class FieldException extends InputException {

    private static final long serialVersionUID = 1L;

    private final String field;

    /** @param key of a text in the bundle {@code Security} */
    FieldException(String field, String key, Object... values) {
        this(Texts.of("Security", key, values), field);
    }

    private FieldException(String message, String field) {
        super(message);
        this.field = field;
    }

    /** The field's name in the REST API. */
    public String field() {
        return field;
    }

    /** The same failure for a field of a nested object, such as {@code acls[2]}. */
    public FieldException within(String outer) {
        return new FieldException(getMessage(), outer + "." + field);
    }
}
