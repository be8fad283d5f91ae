package org.milena.connector.json;

import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Refuses a type, or one nested in it, that JSON-B cannot convert or would drop data of. JSON-B ignores a private field without a getter or setter,
 * so a class with accessors such as {@code id()} is written as an empty object, and one without setters is read with all fields empty.
 */
final class TypeCheck {

    private final boolean reading;
    private final Set<Class<?>> visited = new HashSet<>();

    TypeCheck(boolean reading) {
        this.reading = reading;
    }

    /** @throws IllegalArgumentException with the class and the remedy */
    void check(Type type) {
        if (type instanceof GenericArrayType array) {
            check(array.getGenericComponentType());
        }
        Class<?> erased = JsonClass.erase(type);
        JsonClass mapping = JsonClass.of(erased);
        if (type instanceof ParameterizedType generic && mapping.kind() != JsonClass.Kind.OPEN) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::check);
        }
        if (erased.isArray()) {
            check(erased.getComponentType());
        } else if (mapping.kind() == JsonClass.Kind.UNSUPPORTED) {
            throw new IllegalArgumentException("JSON-B has no mapping for " + erased.getName() + ". Use a String, or add a @JsonbTypeAdapter");
        } else if (mapping.kind() == JsonClass.Kind.TREE && reading) {
            throw new IllegalArgumentException("JSON-B cannot create Jackson's " + erased.getSimpleName() + ". " + CheckedJson.TREE_REMEDY);
        } else if (mapping.kind() == JsonClass.Kind.BEAN && visited.add(erased)) {
            checkBean(mapping);
        }
    }

    private void checkBean(JsonClass bean) {
        Class<?> type = bean.type();
        JsonbTypeInfo subtypes = type.getAnnotation(JsonbTypeInfo.class);
        if (subtypes != null) {
            Arrays.stream(subtypes.value()).map(JsonbSubtype::type).forEach(this::check);
        }
        if (Modifier.isAbstract(type.getModifiers())) {
            if (reading && subtypes == null && JsonClass.creator(type) == null) {
                throw new IllegalArgumentException("JSON-B cannot create a " + type.getName() + ". List its subtypes in @JsonbTypeInfo");
            }
            return;
        }
        if (!Modifier.isPublic(type.getModifiers()) && !type.isAnonymousClass() && !type.isSynthetic()) {
            throw new IllegalArgumentException("JSON-B cannot access " + type.getName() + ". Make the class public");
        }
        if (reading && JsonClass.creator(type) == null) {
            checkCreation(bean);
        }
        if (!type.isRecord() && !(reading && JsonClass.creator(type) != null)) {
            checkFields(type);
        }
        if (reading) {
            bean.readable().values().forEach(property -> check(property.type()));
        } else {
            bean.writable().forEach(each -> check(each instanceof Method getter ? getter.getGenericReturnType() : ((Field) each).getGenericType()));
        }
    }

    private static void checkCreation(JsonClass bean) {
        Class<?> type = bean.type();
        String refusal = "JSON-B cannot create a " + type.getName();
        if (!type.isRecord() && Arrays.stream(type.getDeclaredConstructors()).noneMatch(each -> each.getParameterCount() == 0)) {
            throw new IllegalArgumentException(refusal + ". Add a constructor without arguments, or a @JsonbCreator");
        }
        if (type.isRecord() && type.getDeclaredConstructors().length > 1) {
            throw new IllegalArgumentException(refusal + ", which has several constructors. Mark the canonical one @JsonbCreator");
        }
        if (type.isRecord() && bean.readable().values().stream().anyMatch(property -> property.type() instanceof TypeVariable)) {
            throw new IllegalArgumentException(refusal + ", which has a component of a type variable. Use a class with setters, or a concrete type");
        }
    }

    private void checkFields(Class<?> type) {
        List<Field> fields = JsonClass.fields(type);
        List<Field> dropped = fields.stream().filter(field -> !JsonClass.isIgnored(type, field.getName()) && !isMapped(type, field)).toList();
        boolean empty = dropped.size() == fields.size()
                && Arrays.stream(type.getMethods()).noneMatch(each -> JsonClass.isAccessor(each, reading ? 1 : 0, reading ? "set" : "get|is"));
        for (Field field : dropped) {
            if (empty || Modifier.isPublic(field.getModifiers()) || JsonClass.method(type, field.getName(), 0, "get", "is", "") != null) {
                throw new IllegalArgumentException("JSON-B would ignore the field " + field.getName() + " of " + type.getName() + ". Give it a"
                        + (reading ? " public setter, add a @JsonbCreator" : " public getter whose name begins with get")
                        + ", use a record, or mark the field @JsonbTransient");
            }
        }
    }

    private boolean isMapped(Class<?> type, Field field) {
        return Modifier.isPublic(field.getModifiers()) && !(reading && Modifier.isFinal(field.getModifiers()))
                || (reading ? JsonClass.method(type, field.getName(), 1, "set") : JsonClass.method(type, field.getName(), 0, "get", "is")) != null;
    }
}
