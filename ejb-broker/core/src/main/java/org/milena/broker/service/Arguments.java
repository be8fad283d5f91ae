package org.milena.broker.service;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.milena.broker.access.Grant;

/** The arguments of a service operation. Each accessor throws a {@link ServiceException} that names a missing or malformed one. */
record Arguments(Map<String, Object> values) {

    /** Null if it is absent. */
    String optional(String name) {
        Object value = values.get(name);
        if (value != null && !(value instanceof String)) {
            throw ServiceException.invalid("The argument " + name + " must be a string");
        }
        return (String) value;
    }

    String required(String name) {
        String value = optional(name);
        if (value == null) {
            throw ServiceException.invalid("The argument " + name + " is missing");
        }
        return value;
    }

    Grant grant() {
        return Grant.parse(required("grant")).orElseThrow(() -> ServiceException.invalid("The argument grant is not a grant"));
    }

    List<String> strings(String name) {
        if (!(values.get(name) instanceof List<?> list) || !list.stream().allMatch(String.class::isInstance)) {
            throw ServiceException.invalid("The argument " + name + " must be a list of strings");
        }
        return list.stream().map(String.class::cast).toList();
    }

    <E extends Enum<E>> E oneOf(String name, E[] allowed) {
        String value = required(name);
        return Arrays.stream(allowed).filter(each -> each.name().equals(value)).findAny()
                .orElseThrow(() -> ServiceException.invalid("The argument " + name + " must be one of " + Arrays.toString(allowed)));
    }
}
