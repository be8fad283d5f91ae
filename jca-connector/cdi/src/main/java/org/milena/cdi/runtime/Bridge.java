package org.milena.cdi.runtime;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.connector.spi.Adapter;

/**
 * Carries calls between the application's copy of the interfaces in {@code org.milena.connector.spi} and the adapter's (decision 76). An argument or
 * result of such a type is wrapped in a proxy for the other side. Only the application refers to the bridge's caches. Thread-safe.
 */
final class Bridge {

    /** The same method on the other side. A type is an interface to wrap in, or null; for a list, it is that of the elements. */
    private record Route(Method target, Class<?>[] parameters, Class<?> result) {
    }

    private final ClassLoader application = Adapter.class.getClassLoader();
    private final ClassLoader adapter;
    private final Map<Method, Route> routes = new ConcurrentHashMap<>();

    private Bridge(ClassLoader adapter) {
        this.adapter = adapter;
    }

    /** @param foreign an {@link Adapter} of any class loader */
    static Adapter to(Object foreign) {
        return (Adapter) new Bridge(foreign.getClass().getClassLoader()).wrap(foreign, Adapter.class);
    }

    private Object wrap(Object value, Class<?> wanted) {
        if (wanted == null || value == null || wanted.isInstance(value)) {
            return value;
        }
        if (value instanceof List<?> list) {
            return new AbstractList<>() {
                @Override
                public Object get(int index) {
                    return wrap(list.get(index), wanted);
                }

                @Override
                public int size() {
                    return list.size();
                }
            };
        }
        InvocationHandler handler = (proxy, method, arguments) -> method.getDeclaringClass() == Object.class ? method.invoke(value, arguments)
                : call(value, routes.computeIfAbsent(method, this::route), arguments);
        return Proxy.newProxyInstance(wanted.getClassLoader(), new Class<?>[] {wanted}, handler);
    }

    private Object call(Object target, Route route, Object[] arguments) throws Throwable {
        for (int i = 0; i < route.parameters().length; i++) {
            arguments[i] = wrap(arguments[i], route.parameters()[i]);
        }
        try {
            return wrap(route.target().invoke(target, arguments), route.result());
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private Route route(Method method) {
        Class<?> declaring = method.getDeclaringClass();
        try {
            ClassLoader other = declaring.getClassLoader() == application ? adapter : application;
            for (Method target : Class.forName(declaring.getName(), false, other).getMethods()) {
                if (target.getName().equals(method.getName()) && target.getParameterCount() == method.getParameterCount()) {
                    Class<?>[] parameters = new Class<?>[target.getParameterCount()];
                    for (int i = 0; i < parameters.length; i++) {
                        parameters[i] = bridged(target.getGenericParameterTypes()[i]);
                    }
                    return new Route(target, parameters, bridged(method.getGenericReturnType()));
                }
            }
            throw new NoSuchMethodException(method.getName());
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            throw new IllegalStateException("The server's milena-connector.rar lacks " + declaring.getSimpleName() + "." + method.getName()
                    + ". Install an adapter that is at least as new as the application's milena-cdi", e);
        }
    }

    private static Class<?> bridged(Type type) {
        Type element = type instanceof ParameterizedType generic && generic.getRawType() == List.class ? generic.getActualTypeArguments()[0] : type;
        return element instanceof Class<?> plain && plain.getPackageName().equals(Adapter.class.getPackageName()) ? plain : null;
    }
}
