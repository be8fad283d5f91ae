package org.milena.connector.ra;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The key and value types that a bean declares for its listener interface, directly or through supertypes. An undeclared type is Object. */
record ListenerTypes(Type key, Type value) {

    private static final ListenerTypes UNDECLARED = new ListenerTypes(Object.class, Object.class);

    /** A generic type whose variables have been replaced. */
    private record Resolved(Type getRawType, Type getOwnerType, List<Type> arguments) implements ParameterizedType {

        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public String toString() {
            return arguments.stream().map(Type::getTypeName).collect(Collectors.joining(", ", getRawType.getTypeName() + "<", ">"));
        }
    }

    /** @param listener {@code RecordListener} or {@code BatchListener} */
    static ListenerTypes of(Type bean, Class<?> listener) {
        Class<?> type = erase(bean);
        Type[] arguments = bean instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        if (type == listener) {
            return arguments.length == 0 ? UNDECLARED : new ListenerTypes(arguments[0], arguments[1]);
        }
        Map<Type, Type> variables = new HashMap<>();
        for (int i = 0; i < arguments.length; i++) {
            variables.put(type.getTypeParameters()[i], arguments[i]);
        }
        List<Type> parents = new ArrayList<>(List.of(type.getGenericInterfaces()));
        parents.add(type.getGenericSuperclass());
        return parents.stream().filter(parent -> parent != null && listener.isAssignableFrom(erase(parent)))
                .map(parent -> of(resolve(parent, variables), listener)).filter(found -> found != UNDECLARED).findFirst().orElse(UNDECLARED);
    }

    private static Type resolve(Type type, Map<Type, Type> variables) {
        if (type instanceof ParameterizedType generic) {
            List<Type> arguments = Arrays.stream(generic.getActualTypeArguments()).map(each -> resolve(each, variables)).toList();
            return new Resolved(generic.getRawType(), generic.getOwnerType(), arguments);
        }
        if (type instanceof GenericArrayType array) {
            return erase(resolve(array.getGenericComponentType(), variables)).arrayType();
        }
        if (type instanceof WildcardType wildcard) {
            return resolve(wildcard.getUpperBounds()[0], variables);
        }
        return type instanceof TypeVariable ? variables.getOrDefault(type, Object.class) : type;
    }

    /** @param type a class or a parameterized type */
    static Class<?> erase(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }
}
