package org.milena.connector.spi;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Reads a deployment's state from Payara's application registry, by reflection. */
final class PayaraDeployment implements ServerDeployment {

    private static final System.Logger LOG = System.getLogger(PayaraDeployment.class.getName());

    private static final String DATA = "org.glassfish.internal.data.";
    private static final String HEALTH = "fish.payara.microprofile.healthcheck.";
    private static final String WEB_LOADER = "org.glassfish.web.loader.WebappClassLoader";

    private final String name;
    private final ClassLoader application;
    private final Collection<?> modules;
    private final Method running;
    private final int webModules;

    private PayaraDeployment(Object info, ClassLoader application) throws ReflectiveOperationException {
        this.application = application;
        name = (String) get(info, "getName");
        modules = (Collection<?>) get(info, "getModuleInfos");
        running = application.loadClass(DATA + "ModuleInfo").getMethod("isRunning");
        int count = 0;
        for (Object module : modules) {
            for (Object container : (Collection<?>) get(module, "getSniffers")) {
                if ("web".equals(get(container, "getModuleType"))) {
                    count++;
                }
            }
        }
        webModules = count;
    }

    static boolean isModule(ClassLoader loader) {
        String type = loader.getClass().getName();
        return type.startsWith("org.glassfish.") || type.startsWith("com.sun.enterprise.loader.");
    }

    static boolean isWebModule(ClassLoader loader) {
        return loader.getClass().getName().equals(WEB_LOADER);
    }

    static ServerDeployment of(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> registryType = loader.loadClass(DATA + "ApplicationRegistry");
        Object registry = service(loader, registryType);
        for (Object name : ((Collection<?>) get(registry, "getAllApplicationNames")).toArray()) {
            Object info = registryType.getMethod("get", String.class).invoke(registry, name);
            ClassLoader application = info == null ? null : (ClassLoader) get(info, "getAppClassLoader");
            if (application != null && belongsTo(loader, application)) {
                return new PayaraDeployment(info, application);
            }
        }
        return UNKNOWN;
    }

    /** An EAR's class loader is the child of that of its libraries, and the parent of those of its WARs. */
    private static boolean belongsTo(ClassLoader loader, ClassLoader application) {
        return loader == application || loader == application.getParent() || loader.getParent() == application;
    }

    private static Object service(ClassLoader loader, Class<?> type) throws ReflectiveOperationException {
        return loader.loadClass("org.glassfish.internal.api.Globals").getMethod("get", Class.class).invoke(null, type);
    }

    private static Object get(Object from, String getter) throws ReflectiveOperationException {
        return from.getClass().getMethod(getter).invoke(from);
    }

    @Override
    public boolean hasStarted() {
        try {
            for (Object module : modules) {
                if (!(Boolean) running.invoke(module)) {
                    return false;
                }
            }
            return true;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The state of a deployment cannot be read from Payara", e);
        }
    }

    @Override
    public OptionalInt webModules() {
        return OptionalInt.of(webModules);
    }

    @Override
    public void addReadinessCheckWithoutWebModule(Supplier<Object> check) {
        try {
            Class<?> serviceType = application.loadClass(HEALTH + "HealthCheckService");
            Class<?> checkType = application.loadClass("org.eclipse.microprofile.health.HealthCheck");
            Class<?> kind = application.loadClass(HEALTH + "HealthCheckType");
            serviceType.getMethod("registerHealthCheck", String.class, checkType, kind)
                    .invoke(service(application, serviceType), name, check.get(), kind.getField("READINESS").get(null));
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "This Payara version is not recognized, so its health does not show the listeners of " + name
                    + ". Add a web module to that application", e);
        }
    }

    /** The stale check of a failed EAR would make every request for Payara's health fail, until a restart. */
    @Override
    public void removeHealthChecks() {
        try {
            Class<?> serviceType = application.loadClass(HEALTH + "HealthCheckService");
            serviceType.getMethod("unregisterHealthCheck", String.class).invoke(service(application, serviceType), name);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.DEBUG, "The health checks of " + name + " cannot be removed", e);
        }
    }

    /** Payara has one config for each application, which it reads with the EAR's class loader. */
    @Override
    public boolean ignoresConfigFilesOf(ClassLoader module) {
        return isWebModule(module) && module != application;
    }
}
