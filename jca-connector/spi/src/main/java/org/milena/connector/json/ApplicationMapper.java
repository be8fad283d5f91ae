package org.milena.connector.json;

import jakarta.json.bind.Jsonb;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An application's own {@link Jsonb}, or its {@code ObjectMapper} of Jackson 2 or 3, which is called by reflection. Thread-safe.
 *
 * @param writer  returns the JSON of an object
 * @param readers returns the function that reads JSON as a type
 */
record ApplicationMapper(Function<Object, String> writer, Function<Type, Function<String, Object>> readers) {

    /** @throws IllegalArgumentException if the object is no such mapper */
    static ApplicationMapper of(Object mapper) {
        if (mapper instanceof Jsonb jsonb) {
            return new ApplicationMapper(jsonb::toJson, type -> text -> jsonb.fromJson(text, type));
        }
        Class<?> api = Stream.<Class<?>>iterate(mapper.getClass(), each -> each != null, Class::getSuperclass)
                .filter(each -> CheckedJson.OBJECT_MAPPERS.contains(each.getName())).findAny()
                .orElseThrow(() -> new IllegalArgumentException(mapper.getClass().getName() + " is neither Jackson's ObjectMapper nor a Jsonb"));
        try {
            Method write = api.getMethod("writeValueAsString", Object.class);
            Method constructType = api.getMethod("constructType", Type.class);
            Method read = api.getMethod("readValue", String.class, constructType.getReturnType());
            return new ApplicationMapper(data -> (String) ExactJsonBinding.invoke(write, mapper, data), type -> {
                Object javaType = ExactJsonBinding.invoke(constructType, mapper, type);
                return text -> ExactJsonBinding.invoke(read, mapper, text, javaType);
            });
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException("This version of Jackson is not supported: it lacks " + e.getMessage(), e);
        }
    }
}
