package org.milena.connector.json;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Refuses an object of a generic class whose type arguments are unknown, if Jackson would need them to write a type id. For one object. */
final class ErasedTypeIds {

    private static final ClassValue<Boolean> HAS_TYPE_ID = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return JsonClass.supertypes(type).flatMap(JacksonMark::on).anyMatch(JacksonMark::addsTypeId);
        }
    };

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    private ErasedTypeIds() {
    }

    /** @throws IllegalArgumentException with the remedy */
    static void check(Object data) {
        new ErasedTypeIds().visit(data, null);
    }

    /** @param holder the field of a generic class that contains the data, or null outside one */
    private void visit(Object data, Field holder) {
        if (data == null) {
            return;
        }
        Class<?> type = data.getClass();
        if (holder != null && HAS_TYPE_ID.get(type)) {
            throw new IllegalArgumentException("Jackson would omit the type id of " + type.getName() + " in " + holder.getDeclaringClass().getName()
                    + "." + holder.getName() + ", because the type arguments are not declared. Use a class that is not generic");
        }
        if (type.getTypeParameters().length == 0 && !JsonClass.isPlatform(type) && !type.isArray()) {
            return;
        }
        ObjectCheck.elements(data).forEach(element -> visit(element, holder));
        if (!JsonClass.isPlatform(type) && visited.add(data)) {
            JsonClass.fields(type).stream().filter(ErasedTypeIds::isErased).forEach(field -> visit(JsonClass.value(data, field), field));
        }
    }

    private static boolean isErased(Field field) {
        return hasUnboundedVariable(field.getGenericType()) && JacksonMark.on(field).noneMatch(mark -> mark.is("JsonTypeInfo", "JsonIgnore"));
    }

    /** Jackson takes the type ids of a variable's bound. */
    private static boolean hasUnboundedVariable(Type type) {
        if (type instanceof TypeVariable<?> variable) {
            return !HAS_TYPE_ID.get(JsonClass.erase(variable.getBounds()[0]));
        }
        if (type instanceof ParameterizedType generic) {
            return Arrays.stream(generic.getActualTypeArguments()).anyMatch(ErasedTypeIds::hasUnboundedVariable);
        }
        if (type instanceof WildcardType wildcard) {
            return hasUnboundedVariable(wildcard.getUpperBounds()[0]);
        }
        return type instanceof GenericArrayType array && hasUnboundedVariable(array.getGenericComponentType());
    }
}
