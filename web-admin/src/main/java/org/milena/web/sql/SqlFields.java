package org.milena.web.sql;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.milena.sql.message.Correction;
import org.milena.sql.protocol.Json;
import org.milena.web.page.Display;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** Converts between the text of a form's fields and the members of the SQL service's messages. An empty field is a null member. */
record SqlFields(HttpServletRequest request, String prefix) {

    /** The text is not stripped, because a JSON member may have spaces in its name. */
    String text(String name) {
        String text = request.getParameter(prefix + name);
        return text == null || text.isBlank() ? null : text;
    }

    String word(String name) {
        String text = text(name);
        return text == null ? null : text.strip();
    }

    boolean flag(String name) {
        return "true".equals(word(name));
    }

    /** @param invalid the key of the message for a text that is not a number */
    Long number(String name, String invalid) {
        String text = word(name);
        if (text != null && !text.matches("[0-9]{1,15}")) {
            throw refusal(invalid);
        }
        return text == null ? null : Long.valueOf(text);
    }

    <E extends Enum<E>> E choice(String name, Class<E> type) {
        String text = word(name);
        return text == null ? null : Arrays.stream(type.getEnumConstants()).filter(each -> show(each).equals(text)).findAny()
                .orElseThrow(() -> refusal("choice.invalid", text, String.join(", ", choices(type))));
    }

    /** Reads the repeated fields {@code name} and {@code type}. A row without a name is left out. */
    List<Correction.Column> columns() {
        String[] names = Objects.requireNonNullElse(request.getParameterValues(prefix + "name"), new String[0]);
        String[] types = Objects.requireNonNullElse(request.getParameterValues(prefix + "type"), new String[0]);
        return IntStream.range(0, names.length).filter(i -> !names[i].isBlank())
                .mapToObj(i -> new Correction.Column(names[i], i < types.length ? types[i].strip() : "")).toList();
    }

    static List<String> choices(Class<? extends Enum<?>> type) {
        return Arrays.stream(type.getEnumConstants()).map(SqlFields::show).toList();
    }

    /** Returns a member as the REST API spells it. */
    static String show(Object member) {
        return member == null ? "" : Json.MAPPER.valueToTree(member).asText();
    }

    private InputException refusal(String key, Object... arguments) {
        return new InputException(Texts.ofLocale(Display.locale(request), "Sql", key, arguments));
    }
}
