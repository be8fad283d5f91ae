package org.milena.connector.spi;

import java.lang.reflect.Method;
import java.util.List;
import java.util.OptionalInt;

/** Reads a deployment's state from WildFly's service container, by reflection. */
final class WildFlyDeployment implements ServerDeployment {

    private static final String MODULE_PREFIX = "deployment.";
    private static final String WAR = ".war";
    private static final String SERVICES = "org.jboss.msc.service.";

    private final Object container;
    private final Method serviceName;
    private final Method segments;
    private final Method service;
    private final Method serviceNames;
    private final Method state;
    /** The name of the WAR or EAR; null if there is none. */
    private final String unit;

    private WildFlyDeployment(ClassLoader server, String module) throws ReflectiveOperationException {
        Class<?> nameType = server.loadClass(SERVICES + "ServiceName");
        Class<?> registry = server.loadClass(SERVICES + "ServiceRegistry");
        container = server.loadClass("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
        serviceName = nameType.getMethod("of", String[].class);
        segments = nameType.getMethod("toArray");
        service = registry.getMethod("getService", nameType);
        serviceNames = registry.getMethod("getServiceNames");
        state = server.loadClass(SERVICES + "ServiceController").getMethod("getState");
        unit = unitOf(module);
    }

    static boolean isModule(ClassLoader loader) {
        return loader.getClass().getName().startsWith("org.jboss.modules.") && String.valueOf(loader.getName()).startsWith(MODULE_PREFIX);
    }

    static boolean isWebModule(ClassLoader loader) {
        return isModule(loader) && loader.getName().endsWith(WAR);
    }

    static ServerDeployment of(ClassLoader loader) throws ReflectiveOperationException {
        ClassLoader modules = loader.getClass().getClassLoader();
        Class<?> module = modules.loadClass("org.jboss.modules.Module");
        Object server = modules.loadClass("org.jboss.modules.ModuleLoader").getMethod("loadModule", String.class)
                .invoke(module.getMethod("getBootModuleLoader").invoke(null), "org.jboss.as.server");
        WildFlyDeployment deployment = new WildFlyDeployment((ClassLoader) module.getMethod("getClassLoader").invoke(server),
                loader.getName().substring(MODULE_PREFIX.length()));
        return deployment.unit == null ? UNKNOWN : deployment;
    }

    /** A module of an EAR is named like {@code shop.ear.web.war}, and both parts may contain further dots. */
    private String unitOf(String module) {
        for (int end = module.length(); end > 0; end = module.lastIndexOf('.', end - 1)) {
            if (find("jboss", "deployment", "unit", module.substring(0, end)) != null) {
                return module.substring(0, end);
            }
        }
        return null;
    }

    /** This service depends on the components and web contexts of all modules. */
    @Override
    public boolean hasStarted() {
        Object complete = find("jboss", "deployment", "unit", unit, "deploymentCompleteService");
        return complete != null && call(state, complete).toString().equals("UP");
    }

    @Override
    public OptionalInt webModules() {
        if (unit.endsWith(WAR)) {
            return OptionalInt.of(1);
        }
        List<String> parent = List.of("jboss", "deployment", "subunit", unit);
        int count = 0;
        for (Object name : (List<?>) call(serviceNames, container)) {
            List<String> parts = List.of((String[]) call(segments, name));
            if (parts.subList(0, parts.size() - 1).equals(parent) && parts.get(parts.size() - 1).endsWith(WAR)) {
                count++;
            }
        }
        return OptionalInt.of(count);
    }

    private Object find(String... name) {
        return call(service, container, call(serviceName, null, (Object) name));
    }

    private static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The state of a deployment cannot be read from WildFly", e);
        }
    }
}
