package org.milena.connector.ra;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Accesses private fields of the application server's objects. Each is looked up once, as some are read for every transaction. Thread-safe. */
final class ServerFields {

    /** Has only the server's classes, which outlive the connector. */
    private static final Map<Class<?>, Map<String, Field>> KNOWN = new ConcurrentHashMap<>();

    private ServerFields() {
    }

    /** Reads a field that the object's class declares or inherits. */
    static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    static void write(Object owner, String name, Object value) throws ReflectiveOperationException {
        field(owner, name).set(owner, value);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Map<String, Field> fields = KNOWN.computeIfAbsent(owner.getClass(), type -> new ConcurrentHashMap<>());
        Field field = fields.get(name);
        if (field == null) {
            field = find(owner.getClass(), name);
            fields.put(name, field);
        }
        return field;
    }

    private static Field find(Class<?> owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(owner.getName() + "." + name);
    }
}
