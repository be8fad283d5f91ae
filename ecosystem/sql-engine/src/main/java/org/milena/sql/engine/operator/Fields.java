package org.milena.sql.engine.operator;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import org.apache.commons.lang3.reflect.MethodUtils;

/** Reaches the private fields and methods of Flink's classes, where Flink offers no other way to inspect or wrap an operator. */
public final class Fields {

    private Fields() {
    }

    @SuppressWarnings("unchecked")
    public static <T> T get(Object owner, String name) {
        try {
            return (T) find(owner, name).get(owner);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    public static void set(Object owner, String name, Object value) {
        try {
            find(owner, name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    public static void call(Object owner, String name, Object... arguments) {
        try {
            MethodUtils.invokeMethod(owner, true, name, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static Field find(Object owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(owner.getClass().getName() + "." + name);
    }

    private static IllegalStateException unsupported(ReflectiveOperationException cause) {
        return new IllegalStateException("This version of Flink differs from the one that the SQL engine was built for", cause);
    }
}
