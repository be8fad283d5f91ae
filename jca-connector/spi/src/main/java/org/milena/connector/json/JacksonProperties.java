package org.milena.connector.json;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/** Which properties of a class Jackson sees, and under which names. A property is given by its name in Java. */
record JacksonProperties(Class<?> type, List<JacksonMark> marks) {

    /** Each of these turns a field or method into a property, whatever its visibility. */
    static final List<String> EXPOSING = List.of("JsonProperty", "JsonView", "JsonFormat", "JsonTypeInfo", "JsonUnwrapped", "JsonManagedReference");

    /** The annotations of the property and of the class. */
    Stream<JacksonMark> applyingTo(String property) {
        return marks.stream().filter(mark -> mark.isOnClass() || property.equals(mark.property()));
    }

    /** Whether an annotation of the class lists the property, by its name in Java or in JSON. */
    boolean isListedBy(JacksonMark list, String property) {
        return list.lists(property) || applyingTo(property).filter(mark -> mark.is("JsonProperty", "JsonGetter", "JsonSetter"))
                .flatMap(mark -> mark.values("value").stream()).anyMatch(list::lists);
    }

    boolean isExplicit(String property, boolean reading) {
        return applyingTo(property).anyMatch(mark -> mark.is("JsonProperty", "JsonGetter", "JsonSetter") && mark.isForReading() == reading);
    }

    /** Whether {@code @JsonAutoDetect} leaves the property neither a field nor an accessor. Jackson also sets the field of a visible getter. */
    boolean isHiddenBy(JacksonMark detection, String property, boolean reading) {
        boolean exposed = applyingTo(property).anyMatch(mark -> !mark.isOnClass() && EXPOSING.contains(mark.name()));
        if (exposed || isExplicit(property, reading) || reading && type.isRecord()) {
            return false;
        }
        Method getter = type.isRecord() ? JsonClass.method(type, property, 0, "", "get") : JsonClass.method(type, property, 0, "get");
        return !shows(detection, "getterVisibility", getter)
                && !shows(detection, "isGetterVisibility", JsonClass.method(type, property, 0, "is"))
                && !(reading && shows(detection, "setterVisibility", JsonClass.method(type, property, 1, "set")))
                && detectedFields(detection).noneMatch(field -> field.getName().equals(property));
    }

    /** The fields that Jackson maps because of {@code @JsonAutoDetect}. */
    List<Field> detectedFields() {
        return marks.stream().filter(mark -> mark.is("JsonAutoDetect")).flatMap(this::detectedFields).distinct().toList();
    }

    private Stream<Field> detectedFields(JacksonMark detection) {
        return JsonClass.fields(type).stream().filter(field -> shows(detection, "fieldVisibility", field));
    }

    /** @param member null if the class has none */
    static boolean shows(JacksonMark detection, String attribute, Member member) {
        if (member == null) {
            return false;
        }
        int modifiers = member.getModifiers();
        return switch (detection.values(attribute).get(0)) {
            case "ANY" -> true;
            case "NON_PRIVATE" -> !Modifier.isPrivate(modifiers);
            case "PROTECTED_AND_PUBLIC" -> Modifier.isProtected(modifiers) || Modifier.isPublic(modifiers);
            case "NONE" -> false;
            default -> Modifier.isPublic(modifiers);
        };
    }
}
