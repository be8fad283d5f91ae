package org.milena.web.rest.json;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts between enum constants and their names in the REST API: {@code IN_DOUBT} is written as {@code in-doubt}. */
public final class EnumNames {

    private EnumNames() {
    }

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static <E> Optional<E> find(Class<E> type, String name) {
        return Arrays.stream(type.getEnumConstants()).filter(each -> of((Enum<?>) each).equals(name)).findFirst();
    }

    /** Returns all valid names, separated by commas, for error messages. */
    public static String all(Class<?> type) {
        return Arrays.stream(type.getEnumConstants()).map(each -> of((Enum<?>) each)).collect(Collectors.joining(", "));
    }
}
