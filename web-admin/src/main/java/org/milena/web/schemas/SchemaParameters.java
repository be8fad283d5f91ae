package org.milena.web.schemas;

import java.util.Objects;
import org.milena.web.page.InputException;
import org.omnifaces.util.Faces;

/** The subject and versions that the URL names. Forms post to their page's URL, so they are available in every phase of a request. */
final class SchemaParameters {

    private SchemaParameters() {
    }

    /** Empty if the URL names none. */
    static String subject() {
        return Objects.requireNonNullElse(Faces.getRequestParameter("subject"), "");
    }

    /** Null if the parameter is absent. */
    static Integer version(String name) {
        String text = Faces.getRequestParameter(name);
        if (text == null || text.isEmpty()) {
            return null;
        }
        Integer number = number(text);
        if (number == null) {
            throw new InputException(SchemaTexts.of("version.invalid", text));
        }
        return number;
    }

    /** Null unless the text is a positive int. */
    static Integer number(String text) {
        return text.matches("[1-9]\\d{0,9}") && Long.parseLong(text) <= Integer.MAX_VALUE ? Integer.valueOf(text) : null;
    }
}
