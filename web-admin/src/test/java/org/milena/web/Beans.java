package org.milena.web;

import java.lang.reflect.Field;

/** Sets the fields of a bean that the application server would inject. */
public final class Beans {

    private Beans() {
    }

    public static void inject(Object bean, String fieldName, Object value) throws ReflectiveOperationException {
        Field field = bean.getClass().getDeclaredField(fieldName);
        field.setAccessible(true);
        field.set(bean, value);
    }
}
