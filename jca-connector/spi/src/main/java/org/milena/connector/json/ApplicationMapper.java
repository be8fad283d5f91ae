package org.milena.connector.json;

import jakarta.json.bind.Jsonb;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An application's own {@link Jsonb}, or its {@code ObjectMapper} of Jackson 2 or 3. Thread-safe.
 *
 * @param writer  returns the JSON of an object that has a declared type
 * @param readers returns the function that reads exactly one JSON value as a type, without truncating a number
 */
record ApplicationMapper(BiFunction<Object, Type, String> writer, Function<Type, Function<String, Object>> readers) {

    /**
     * @param jsonbReaders returns the reader of a type for a {@code Jsonb}
     * @throws IllegalArgumentException if the object is no such mapper
     */
    static ApplicationMapper of(Object mapper, BiFunction<Jsonb, Type, Function<String, Object>> jsonbReaders) {
        if (mapper instanceof Jsonb jsonb) {
            return new ApplicationMapper((data, declared) -> describes(declared, data) ? jsonb.toJson(data, declared) : jsonb.toJson(data),
                    type -> jsonbReaders.apply(jsonb, type));
        }
        Class<?> api = Stream.<Class<?>>iterate(mapper.getClass(), each -> each != null, Class::getSuperclass)
                .filter(each -> CheckedJson.OBJECT_MAPPERS.contains(each.getName())).findAny()
                .orElseThrow(() -> new IllegalArgumentException(mapper.getClass().getName() + " is neither Jackson's ObjectMapper nor a Jsonb"));
        try {
            JacksonMapper jackson = new JacksonMapper(mapper, api);
            return new ApplicationMapper(jackson::write, jackson::reader);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("This version of Jackson is not supported: it lacks " + e.getMessage(), e);
        }
    }

    /** JSON-B writes only the properties of the type that it gets, so it must not get that of a superclass. */
    private static boolean describes(Type declared, Object data) {
        Class<?> erased = JsonClass.erase(declared);
        boolean isContainer = JsonClass.isPlatform(erased) && erased.isInstance(data) && !ObjectCheck.elements(data).isEmpty();
        return declared instanceof ParameterizedType && (erased == data.getClass() || isContainer && erased != Iterable.class);
    }
}
