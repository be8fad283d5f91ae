package org.milena.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** Dynamic proxies around a driver's objects. */
final class Proxies {

    private Proxies() {
    }

    /** The proxy equals only itself. */
    static Object create(InvocationHandler handler, Class<?>... interfaces) {
        return Proxy.newProxyInstance(Proxies.class.getClassLoader(), interfaces,
                (proxy, method, arguments) -> method.getName().equals("equals") ? proxy == arguments[0] : handler.invoke(proxy, method, arguments));
    }

    /** Throws what the target throws. */
    static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
