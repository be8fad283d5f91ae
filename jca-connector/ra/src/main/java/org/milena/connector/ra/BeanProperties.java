package org.milena.connector.ra;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sets the properties of an activation spec, a connection factory or a declared topic by name, as an application server does. */
final class BeanProperties {

    private static final Set<Class<?>> TYPES = Set.of(String.class, Integer.class, Boolean.class);

    private final Object bean;
    private final Map<String, Method> setters = new TreeMap<>();

    BeanProperties(Object bean) {
        this.bean = bean;
        for (Method method : bean.getClass().getMethods()) {
            String name = method.getName();
            if (name.startsWith("set") && method.getParameterCount() == 1 && TYPES.contains(method.getParameterTypes()[0])) {
                setters.put(Character.toLowerCase(name.charAt(3)) + name.substring(4), method);
            }
        }
    }

    /** The names of the bean's properties, and the given ones. */
    Set<String> names(String... more) {
        Set<String> names = new TreeSet<>(setters.keySet());
        names.addAll(Set.of(more));
        return names;
    }

    /** @throws IllegalArgumentException if there is no such property, or the value does not have its type */
    void set(String name, String value) {
        Method setter = setters.get(name);
        if (setter == null) {
            throw new IllegalArgumentException("There is no property \"" + name + "\". Use one of " + String.join(", ", setters.keySet()));
        }
        Class<?> type = setter.getParameterTypes()[0];
        try {
            if (type == Integer.class) {
                setter.invoke(bean, RecordActivationSpec.number(name, 1, value.strip()));
            } else if (type == Boolean.class) {
                setter.invoke(bean, flag(name, value));
            } else {
                setter.invoke(bean, value);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The property " + name + " cannot be set", e);
        }
    }

    /** @throws IllegalArgumentException if the value is neither true nor false */
    static boolean flag(String name, String value) {
        String word = value.strip();
        if (!word.equalsIgnoreCase("true") && !word.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException(name + " must be true or false, not \"" + value + "\"");
        }
        return word.equalsIgnoreCase("true");
    }
}
