package org.milena.connector.json;

import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Loads the lazy properties of JPA entities that JSON-B is going to write, and refuses those that it cannot write. The persistence provider belongs
 * to the application server, so it is called by reflection. Thread-safe.
 *
 * <p>A getter loads its property by itself. A field that JSON-B reads directly would be null, so the accessor that the provider has woven into the
 * class is called first. A proxy of Hibernate has neither the fields nor the annotations nor the class of its entity.
 */
final class LazyProperties {

    private static final String PROXY_NAME = "$HibernateProxy";
    /** The prefixes of a field's woven accessor, in EclipseLink and in Hibernate. */
    private static final List<String> LOADERS = List.of("_persistence_get_", "$$_hibernate_read_");
    private static final String REMEDY = "send a class without it, or mark it @JsonbTransient";

    /** @param loader null unless the member is a field with a woven accessor */
    private record Property(Member member, Method loader) {

        String name() {
            return "The lazy property " + JsonClass.propertyName(member) + " of " + member.getDeclaringClass().getName();
        }
    }

    private final Function<Class<?>, JsonClass> classes;
    /** The written properties that may be lazy, or may contain an entity. */
    private final Map<Class<?>, List<Property>> properties = new ConcurrentHashMap<>();
    private final Map<Class<?>, Boolean> ownWriters = new ConcurrentHashMap<>();

    LazyProperties(Function<Class<?>, JsonClass> classes) {
        this.classes = classes;
    }

    /** Returns the entity of a proxy, which is loaded if necessary, and any other object as it is. */
    static Object unwrap(Object data) {
        if (!isProxy(data)) {
            return data;
        }
        try {
            Method initializer = data.getClass().getMethod("getHibernateLazyInitializer");
            return ExactJsonBinding.invoke(initializer.getReturnType().getMethod("getImplementation"), ExactJsonBinding.invoke(initializer, data));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException("The object is a proxy of an unknown version of Hibernate. Use Hibernate.unproxy", e);
        }
    }

    private static boolean isProxy(Object data) {
        return data.getClass().getName().contains(PROXY_NAME);
    }

    /** @throws IllegalArgumentException naming the property and the remedy */
    void load(Object data) {
        visit(data, null, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** @param holder the property that has the object as its value or among its elements; null outside of any property */
    private void visit(Object data, Property holder, Set<Object> seen) {
        if (data == null || isScalar(data.getClass()) || hasOwnWriter(data.getClass()) || !seen.add(data)) {
            return;
        }
        if (isProxy(data)) {
            throw proxyRefusal(data, holder);
        }
        for (Property property : properties.computeIfAbsent(data.getClass(), this::find)) {
            visit(value(data, property), property, seen);
        }
        for (Object element : elements(data, holder)) {
            visit(element, holder, seen);
        }
    }

    private boolean isScalar(Class<?> type) {
        return classes.apply(type).kind() == JsonClass.Kind.SCALAR;
    }

    private boolean hasOwnWriter(Class<?> type) {
        return classes.apply(type).kind() == JsonClass.Kind.OPEN && ownWriters.computeIfAbsent(type, JsonClass::hasOwnWriter);
    }

    private static IllegalArgumentException proxyRefusal(Object proxy, Property holder) {
        String problem = " a proxy of Hibernate for " + proxy.getClass().getSuperclass().getName() + ", which JSON-B cannot write. ";
        return new IllegalArgumentException(holder == null ? "The object is or contains" + problem + "Replace it by the result of Hibernate.unproxy"
                : holder.name() + " has" + problem + "Read the entity with a fetch join of that property, " + REMEDY);
    }

    private static Object value(Object data, Property property) {
        try {
            if (property.loader() != null) {
                ExactJsonBinding.invoke(property.loader(), data);
            }
        } catch (RuntimeException e) {
            throw notLoaded(property, e);
        }
        return JsonClass.value(data, property.member());
    }

    private static Collection<?> elements(Object data, Property holder) {
        if (holder == null || JsonClass.isPlatform(data.getClass())) {
            return ObjectCheck.elements(data);
        }
        try {
            return new ArrayList<>(ObjectCheck.elements(data));
        } catch (RuntimeException e) {
            throw notLoaded(holder, e);
        }
    }

    private static IllegalArgumentException notLoaded(Property property, RuntimeException cause) {
        return new IllegalArgumentException(property.name() + " cannot be loaded. Send the entity while it is managed, " + REMEDY, cause);
    }

    private List<Property> find(Class<?> type) {
        List<Property> found = new ArrayList<>();
        for (Member member : writtenMembers(type)) {
            Method loader = member instanceof Field field ? loader(field) : null;
            if (loader != null || !isScalar(JsonClass.erase(JsonClass.typeOf(member)))) {
                found.add(new Property(member, loader));
            }
        }
        return found;
    }

    private List<Member> writtenMembers(Class<?> type) {
        JsonbVisibility visibility = JsonClass.visibility(type);
        if (visibility == null) {
            return classes.apply(type).writable();
        }
        PropertyVisibilityStrategy strategy = create(visibility.value());
        List<Member> members = new ArrayList<>();
        for (Field field : JsonClass.fields(type)) {
            Method getter = JsonClass.method(type, field.getName(), 0, "get", "is");
            if (JsonClass.isIgnored(type, field.getName())) {
                continue;
            }
            if (getter != null && strategy.isVisible(getter)) {
                members.add(getter);
            } else if (strategy.isVisible(field)) {
                members.add(field);
            }
        }
        return members;
    }

    private static PropertyVisibilityStrategy create(Class<? extends PropertyVisibilityStrategy> type) {
        try {
            Constructor<? extends PropertyVisibilityStrategy> constructor = type.getDeclaredConstructor();
            constructor.trySetAccessible();
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getName() + " cannot be created. Give it a public constructor without arguments", e);
        }
    }

    private static Method loader(Field field) {
        for (Method method : field.getDeclaringClass().getDeclaredMethods()) {
            boolean isLoader = LOADERS.stream().anyMatch(prefix -> method.getName().equals(prefix + field.getName()));
            if (isLoader && method.trySetAccessible()) {
                return method;
            }
        }
        return null;
    }
}
