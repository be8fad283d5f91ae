package org.milena.connector.ra;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses classes whose data JSON-B would drop without an error. JSON-B ignores a private field that has no getter or setter, so a class with
 * accessors such as {@code id()} is written as <code>{}</code>, and one without setters is read with all fields empty. Classes and fields that
 * JSON-B annotations customize are trusted.
 */
final class JsonProperties {

    private static final Set<String> CUSTOM_MAPPINGS = Set.of("JsonbVisibility", "JsonbTypeAdapter", "JsonbTypeSerializer", "JsonbTypeDeserializer");
    private static final Set<String> CREATORS = Set.of("JsonbCreator", "ConstructorProperties");

    private final boolean reading;
    private final Set<Class<?>> visited = new HashSet<>();

    private JsonProperties(boolean reading) {
        this.reading = reading;
    }

    /** @throws IllegalArgumentException naming a field, also of a nested class, that would be missing from the JSON */
    static void checkWritable(Type type) {
        new JsonProperties(false).check(type);
    }

    /** @throws IllegalArgumentException naming a field, also of a nested class, that would stay empty */
    static void checkReadable(Type type) {
        new JsonProperties(true).check(type);
    }

    /** Object for a wildcard, a variable or a generic array. */
    static Class<?> erase(Type type) {
        return type instanceof Class || type instanceof ParameterizedType ? ListenerTypes.erase(type) : Object.class;
    }

    private void check(Type type) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::check);
        } else if (type instanceof GenericArrayType array) {
            check(array.getGenericComponentType());
        }
        Class<?> erased = erase(type);
        if (erased.isArray()) {
            check(erased.getComponentType());
        } else if (isPlain(erased) && visited.add(erased)) {
            checkClass(erased);
        }
    }

    private boolean isPlain(Class<?> type) {
        if (type.isPrimitive() || type.isEnum() || Modifier.isAbstract(type.getModifiers()) || DeclaredType.isPlatformClass(type)
                || Iterable.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return false;
        }
        Stream<AnnotatedElement> mapped = hierarchy(type).stream().flatMap(each -> Stream.of(each, each.getPackage()));
        Stream<AnnotatedElement> creators = Stream.concat(Arrays.stream(type.getDeclaredConstructors()), Arrays.stream(type.getDeclaredMethods()));
        return !hasAny(mapped, CUSTOM_MAPPINGS) && !(reading && !type.isRecord() && hasAny(creators, CREATORS));
    }

    private void checkClass(Class<?> type) {
        if (!Modifier.isPublic(type.getModifiers()) && !type.isAnonymousClass() && !type.isSynthetic()) {
            throw new IllegalArgumentException("JSON-B cannot access " + type.getName() + ". Make the class public");
        }
        List<Field> fields = hierarchy(type).stream().flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(JsonProperties::isData).toList();
        List<Field> ignored = new ArrayList<>();
        for (Field field : fields) {
            if (isCustomized(type, field)) {
                continue;
            }
            if (type.isRecord() || Modifier.isPublic(field.getModifiers()) && !(reading && Modifier.isFinal(field.getModifiers()))
                    || (reading ? method(type, field, 1, "set") : method(type, field, 0, "get", "is")) != null) {
                check(field.getGenericType());
            } else {
                ignored.add(field);
            }
        }
        boolean empty = ignored.size() == fields.size() && Arrays.stream(type.getMethods()).noneMatch(this::isProperty);
        ignored.stream().filter(field -> empty || Modifier.isPublic(field.getModifiers()) || method(type, field, 0, "get", "is", "") != null)
                .findFirst().ifPresent(field -> {
                    throw new IllegalArgumentException("JSON-B would ignore the field " + field.getName() + " of " + type.getName() + ". Give it a"
                            + (reading ? " public setter, add a @JsonbCreator" : " public getter whose name begins with get")
                            + ", use a record, or mark the field @JsonbTransient");
                });
    }

    /** JPA providers add fields to entities. */
    private static boolean isData(Field field) {
        return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()) && !field.isSynthetic()
                && !field.getName().startsWith("$") && !field.getName().startsWith("_persistence_");
    }

    private boolean isProperty(Method method) {
        return method.getDeclaringClass() != Object.class && !Modifier.isStatic(method.getModifiers())
                && method.getName().matches(reading ? "set\\p{Lu}.*" : "(get|is)\\p{Lu}.*") && method.getParameterCount() == (reading ? 1 : 0);
    }

    private static boolean isCustomized(Class<?> type, Field field) {
        Stream<AnnotatedElement> elements = Stream.of(field, method(type, field, 0, "get", "is", ""), method(type, field, 1, "set"));
        return annotations(elements).anyMatch(name -> CUSTOM_MAPPINGS.contains(name) || name.equals("JsonbTransient"));
    }

    /** Returns the public method that is named after the field with one of the prefixes, or null. */
    private static Method method(Class<?> type, Field field, int parameters, String... prefixes) {
        String bare = field.getName().replaceFirst("^is(?=\\p{Lu})", "");
        return Arrays.stream(type.getMethods()).filter(each -> each.getParameterCount() == parameters && !Modifier.isStatic(each.getModifiers()))
                .filter(each -> Arrays.stream(prefixes).anyMatch(prefix -> each.getName().equalsIgnoreCase(prefix + field.getName())
                        || each.getName().equalsIgnoreCase(prefix + bare)))
                .findFirst().orElse(null);
    }

    private static List<Class<?>> hierarchy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && !DeclaredType.isPlatformClass(each), Class::getSuperclass).toList();
    }

    private static boolean hasAny(Stream<AnnotatedElement> elements, Set<String> names) {
        return annotations(elements).anyMatch(names::contains);
    }

    private static Stream<String> annotations(Stream<AnnotatedElement> elements) {
        return elements.filter(Objects::nonNull).flatMap(each -> Arrays.stream(each.getAnnotations())).map(Annotation::annotationType)
                .map(Class::getSimpleName);
    }
}
