package org.milena.connector.json;

import jakarta.json.JsonValue;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Where Jackson's annotations of one class ask for something that JSON-B, which ignores them, would lose, disclose or misread.
 *
 * @param annotated    whether the class has any of them
 * @param boundNames   the members that Jackson reads because an annotation names them
 * @param bindsAnyName whether Jackson also reads members that no property of the class names
 * @param writing      the instances that JSON-B must not write
 * @param writingAsKey those that it must not write as the key of a map either
 * @param reading      the JSON that it must not read
 * @param hasTypeId    whether Jackson tells the class from the other subtypes of a supertype by an added member
 */
record JacksonMapping(boolean annotated, Set<String> boundNames, boolean bindsAnyName, List<Risk<Object>> writing, List<Risk<Object>> writingAsKey,
                      List<Risk<JsonValue>> reading, boolean hasTypeId) {

    static final JacksonMapping NONE = new JacksonMapping(false, Set.of(), false, List.of(), List.of(), List.of(), false);

    private static final Set<String> TREES = Set.of("com.fasterxml.jackson.core.TreeNode", "tools.jackson.core.TreeNode");

    /** @param effect completes the sentence "JSON-B would" */
    record Risk<T>(Predicate<T> applies, String effect) {
    }

    /** @param classes returns the mapping of a class */
    static JacksonMapping of(Class<?> type, Function<Class<?>, JsonClass> classes) {
        List<JacksonMark> marks = JacksonMark.of(type);
        if (marks.isEmpty()) {
            return NONE;
        }
        JacksonProperties properties = new JacksonProperties(type, marks);
        JacksonWriting writing = new JacksonWriting(properties, classes);
        JacksonReading reading = new JacksonReading(properties, classes);
        boolean hasTypeId = JsonClass.typeKeys(type).isEmpty() && marks.stream().anyMatch(mark -> mark.isOnClass() && mark.addsTypeId());
        return new JacksonMapping(true, reading.boundNames(), reading.bindsAnyName(), writing.risks(), writing.replacedBy("JsonKey"), reading.risks(),
                hasTypeId);
    }

    /** Returns the message of a refusal. */
    static String refusal(Class<?> type, String effect) {
        return "JSON-B ignores Jackson's annotations of " + type.getName() + ", and would " + effect + ". " + CheckedJson.CHOICE;
    }

    /** Whether the class is a {@code JsonNode}. */
    static boolean isTree(Class<?> type) {
        return JsonClass.supertypes(type).anyMatch(each -> TREES.contains(each.getName()));
    }

    /** Returns a class that is written for Jackson and that the type contains, or null. */
    static Class<?> findIn(Type type) {
        return JsonClass.findIn(type, each -> isTree(each) || !JacksonMark.of(each).isEmpty());
    }
}
