package org.milena.broker.api.application;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.milena.broker.api.TransactionsUnavailableException;
import org.milena.broker.api.operation.OperationException;

/**
 * Copies the API's records, enums and exceptions to the classes of the same names in another class loader. Values of the JDK are shared.
 * The two sides may be of different releases: a later one only adds components to a record, and keeps the earlier constructors.
 *
 * <p>A {@link ReflectiveOperationException} means that the target's release cannot represent the value.
 */
record ValueCopier(ClassLoader target) {

    private static final String API = "org.milena.broker.api.";

    Class<?>[] types(Class<?>... types) throws ClassNotFoundException {
        Class<?>[] copied = new Class<?>[types.length];
        for (int i = 0; i < types.length; i++) {
            copied[i] = type(types[i]);
        }
        return copied;
    }

    private Class<?> type(Class<?> type) throws ClassNotFoundException {
        return type.getName().startsWith(API) ? Class.forName(type.getName(), false, target) : type;
    }

    Object[] copyAll(Object... values) throws ReflectiveOperationException {
        return copyInto(new ArrayList<>(), Arrays.asList(values)).toArray();
    }

    Object copy(Object value) throws ReflectiveOperationException {
        if (value instanceof Set<?> elements) {
            return Collections.unmodifiableSet(copyInto(new LinkedHashSet<>(), elements));
        }
        if (value instanceof Collection<?> elements) {
            return Collections.unmodifiableList(copyInto(new ArrayList<>(), elements));
        }
        if (value instanceof Map<?, ?> entries) {
            return copyMap(entries);
        }
        if (value instanceof Optional<?> optional) {
            return Optional.ofNullable(copy(optional.orElse(null)));
        }
        if (value == null || !value.getClass().getName().startsWith(API)) {
            return value;
        }
        if (value instanceof Enum<?> constant) {
            return type(constant.getDeclaringClass()).getField(constant.name()).get(null);
        }
        return value instanceof Record ? copyRecord(value) : value; // a lambda, such as the predicates of NameLimits, has a type of the JDK
    }

    private <C extends Collection<Object>> C copyInto(C copied, Collection<?> elements) throws ReflectiveOperationException {
        for (Object element : elements) {
            copied.add(copy(element));
        }
        return copied;
    }

    private Map<Object, Object> copyMap(Map<?, ?> entries) throws ReflectiveOperationException {
        boolean sortedByKey = entries instanceof SortedMap<?, ?> sorted && sorted.comparator() == null;
        Map<Object, Object> copied = sortedByKey ? new TreeMap<>() : new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            copied.put(copy(entry.getKey()), copy(entry.getValue()));
        }
        return copied;
    }

    private Object copyRecord(Object value) throws ReflectiveOperationException {
        Class<?> targetType = type(value.getClass());
        for (Field constant : value.getClass().getFields()) { // some are compared by identity
            if (Modifier.isStatic(constant.getModifiers()) && constant.get(null) == value && hasField(targetType, constant.getName())) {
                return targetType.getField(constant.getName()).get(null);
            }
        }
        List<RecordComponent> shared = sharedComponents(value.getClass(), targetType);
        Constructor<?> constructor = targetType.getConstructor(types(shared.stream().map(RecordComponent::getType).toArray(Class<?>[]::new)));
        List<Object> components = new ArrayList<>();
        for (RecordComponent component : shared) {
            components.add(component.getAccessor().invoke(value));
        }
        return constructor.newInstance(copyAll(components.toArray()));
    }

    private static boolean hasField(Class<?> type, String name) {
        return Arrays.stream(type.getFields()).anyMatch(field -> field.getName().equals(name));
    }

    /** An older application is spared what it does not know. An older broker must not ignore a part of a request. */
    private List<RecordComponent> sharedComponents(Class<?> source, Class<?> targetType) {
        boolean isResult = target == ValueCopier.class.getClassLoader();
        List<String> known = Arrays.stream(targetType.getRecordComponents()).map(RecordComponent::getName).toList();
        return Arrays.stream(source.getRecordComponents()).filter(component -> !isResult || known.contains(component.getName())).toList();
    }

    /** Copies a failure of the broker to this class's own loader, with the original as its cause. */
    Throwable copyFailure(Throwable thrown) throws ReflectiveOperationException {
        Throwable failure = thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(TransactionsUnavailableException.class.getName())) {
                return new TransactionsUnavailableException(failure.getMessage(), failure);
            }
            if (type.getName().equals(OperationException.class.getName())) {
                int code = (Integer) type.getMethod("code").invoke(failure);
                String error = (String) type.getMethod("error").invoke(failure);
                boolean retriable = (Boolean) type.getMethod("retriable").invoke(failure);
                return new OperationException(code, error, retriable, failure.getMessage()).initCause(failure);
            }
        }
        return failure;
    }
}
