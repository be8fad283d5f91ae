package org.milena.web.rest.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/** The components and the canonical constructor of a record class, looked up by reflection once per class. */
final class RecordComponents {

    private static final ClassValue<RecordComponents> CACHE = new ClassValue<>() {
        @Override
        protected RecordComponents computeValue(Class<?> type) {
            return new RecordComponents(type);
        }
    };

    private final List<RecordComponent> all;
    private final Constructor<?> constructor;

    private RecordComponents(Class<?> type) {
        this.all = List.of(type.getRecordComponents());
        try {
            this.constructor = type.getDeclaredConstructor(all.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " has no canonical constructor", e);
        }
    }

    static RecordComponents of(Class<?> type) {
        return CACHE.get(type);
    }

    List<RecordComponent> all() {
        return all;
    }

    boolean has(String name) {
        return all.stream().anyMatch(component -> component.getName().equals(name));
    }

    /** Returns the value that the component has in the record instance {@code holder}. */
    static Object value(RecordComponent component, Object holder) {
        try {
            return component.getAccessor().invoke(holder);
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw new IllegalStateException(component + " cannot be read", e);
        }
    }

    /**
     * Creates a record instance from its component values, given in declaration order.
     *
     * @throws InvalidFieldException if the record's constructor rejects a value
     */
    Object create(Object... values) {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof InvalidFieldException invalid) {
                throw invalid;
            }
            throw new IllegalStateException(constructor + " failed for " + Arrays.toString(values), e);
        } catch (InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException(constructor + " cannot be called", e);
        }
    }
}
