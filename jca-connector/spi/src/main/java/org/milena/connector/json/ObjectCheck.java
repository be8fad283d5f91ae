package org.milena.connector.json;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Refuses an object of which JSON-B would lose or disclose data. It visits all that the object contains, whose classes may differ from the declared
 * ones. Thread-safe.
 *
 * @param classes    returns the mapping of a class
 * @param jackson    returns what Jackson's annotations say about a class
 * @param checkClass throws if a class cannot be written
 */
record ObjectCheck(Function<Class<?>, JsonClass> classes, Function<Class<?>, JacksonMapping> jackson, Consumer<Class<?>> checkClass) {

    /** @throws IllegalArgumentException naming the class, the property and the remedy */
    void check(Object data, Type declared) {
        check(data, declared, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** @param declared the type of the object or, for an element, that of its container */
    private void check(Object data, Type declared, Set<Object> seen) {
        if (data == null) {
            return;
        }
        JsonClass mapping = classes.apply(data.getClass());
        if (mapping.kind() == JsonClass.Kind.SCALAR || mapping.kind() == JsonClass.Kind.OPEN || !seen.add(data)) {
            return;
        }
        if (mapping.kind() == JsonClass.Kind.TREE) {
            throw new IllegalArgumentException("JSON-B would lose the data of Jackson's " + data.getClass().getSimpleName() + ". "
                    + CheckedJson.TREE_REMEDY);
        }
        checkClass.accept(data.getClass());
        JacksonMapping annotations = jackson.apply(data.getClass());
        refuse(data, annotations.writing());
        if (annotations.hasTypeId() && !mentions(declared, data.getClass())) {
            throw new IllegalArgumentException(JacksonMapping.refusal(data.getClass(), "leave out the type id of @JsonTypeInfo"));
        }
        for (Member member : mapping.writable()) {
            check(JsonClass.value(data, member), JsonClass.typeOf(member), seen);
        }
        elements(data).forEach(each -> check(each, declared, seen));
        if (data instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> checkKey(key, declared, seen));
        }
    }

    /** Yasson writes a declared key of this class with {@code toString}, which nothing can read. */
    private void checkKey(Object key, Type declared, Set<Object> seen) {
        if (key instanceof TimeZone && mentions(declared, TimeZone.class)) {
            throw new IllegalArgumentException("JSON-B cannot write a TimeZone as the key of a map. Use a ZoneId");
        }
        if (key != null && classes.apply(key.getClass()).kind() == JsonClass.Kind.BEAN) {
            refuse(key, jackson.apply(key.getClass()).writingAsKey());
        }
        check(key, declared, seen);
    }

    private static void refuse(Object data, List<JacksonMapping.Risk<Object>> risks) {
        for (JacksonMapping.Risk<Object> risk : risks) {
            if (risk.applies().test(data)) {
                throw new IllegalArgumentException(JacksonMapping.refusal(data.getClass(), risk.effect()));
            }
        }
    }

    /** A reader that declares the very class needs no type id. */
    static boolean mentions(Type declared, Class<?> type) {
        if (declared instanceof ParameterizedType generic) {
            return generic.getRawType() == type || Arrays.stream(generic.getActualTypeArguments()).anyMatch(each -> mentions(each, type));
        }
        if (declared instanceof GenericArrayType array) {
            return mentions(array.getGenericComponentType(), type);
        }
        return declared == type || declared instanceof Class<?> plain && plain.isArray() && mentions(plain.getComponentType(), type);
    }

    static Collection<?> elements(Object data) {
        if (data instanceof Collection<?> collection) {
            return collection;
        }
        if (data instanceof Map<?, ?> map) {
            return map.values();
        }
        if (data instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return data instanceof Object[] array ? Arrays.asList(array) : List.of();
    }
}
