package org.milena.connector.ra;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reads private fields of the application server's objects. Each is looked up once, because some are read for every transaction. Thread-safe. */
final class ServerFields {

    /** Has only the server's classes, which outlive the connector. */
    private static final Map<Class<?>, Map<String, Field>> KNOWN = new ConcurrentHashMap<>();

    private ServerFields() {
    }

    /** Reads a field that the object's class declares or inherits. */
    static Object read(Object owner, String name) throws ReflectiveOperationException {
        Map<String, Field> fields = KNOWN.computeIfAbsent(owner.getClass(), type -> new ConcurrentHashMap<>());
        Field field = fields.get(name);
        if (field == null) {
            field = find(owner.getClass(), name);
            fields.put(name, field);
        }
        return field.get(owner);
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
