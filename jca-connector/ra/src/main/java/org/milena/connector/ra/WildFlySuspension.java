package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Follows WildFly's suspend and resume, which the server applies to message-driven beans but not to an adapter's own threads. A server is also
 * suspended while it boots. It registers a {@code SuspendableActivity} by reflection. On other servers it is never suspended.
 */
final class WildFlySuspension implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(WildFlySuspension.class.getName());
    private static final String PACKAGE = "org.jboss.as.server.suspend.";
    private static final String SERVICES = "org.jboss.msc.service.";

    private final Supplier<CompletableFuture<Void>> changed;
    private volatile boolean suspended;
    private volatile Callable<Object> state;
    private AutoCloseable registration = () -> { };

    private WildFlySuspension(Supplier<CompletableFuture<Void>> changed) {
        this.changed = changed;
    }

    /** @param changed is called after each change. A graceful suspend waits for its result */
    static WildFlySuspension watch(Supplier<CompletableFuture<Void>> changed) {
        WildFlySuspension suspension = new WildFlySuspension(changed);
        Class<?> ownLoader = WildFlySuspension.class.getClassLoader().getClass();
        if (ownLoader.getName().startsWith("org.jboss.modules.")) {
            try {
                suspension.register(serverModule(ownLoader.getClassLoader()));
            } catch (ReflectiveOperationException | RuntimeException e) {
                LOG.log(Level.WARNING, "This WildFly version is not recognized, so listeners keep receiving while the server is suspended."
                        + " Pause them before you suspend it", e);
            }
        }
        return suspension;
    }

    private static ClassLoader serverModule(ClassLoader modules) throws ReflectiveOperationException {
        Class<?> module = modules.loadClass("org.jboss.modules.Module");
        Object server = modules.loadClass("org.jboss.modules.ModuleLoader").getMethod("loadModule", String.class)
                .invoke(module.getMethod("getBootModuleLoader").invoke(null), "org.jboss.as.server");
        return (ClassLoader) module.getMethod("getClassLoader").invoke(server);
    }

    /** Only a service that depends on it can read its value, so one is installed for a moment. */
    private static Object suspendController(ClassLoader server) throws ReflectiveOperationException {
        Object container = server.loadClass("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
        Class<?> nameType = server.loadClass(SERVICES + "ServiceName");
        Class<?> builderType = server.loadClass(SERVICES + "ServiceBuilder");
        Class<?> modeType = server.loadClass(SERVICES + "ServiceController$Mode");
        Object builder = server.loadClass(SERVICES + "ServiceTarget").getMethod("addService").invoke(container);
        Supplier<?> value = (Supplier<?>) builderType.getMethod("requires", nameType)
                .invoke(builder, nameType.getMethod("parse", String.class).invoke(null, "org.wildfly.server.suspend-controller"));
        Object dependent = builderType.getMethod("install").invoke(builder);
        try {
            return value.get();
        } finally {
            server.loadClass(SERVICES + "ServiceController").getMethod("setMode", modeType).invoke(dependent, modeType.getField("REMOVE").get(null));
        }
    }

    private synchronized void register(ClassLoader server) throws ReflectiveOperationException {
        Object registry = suspendController(server);
        Class<?> registryType = server.loadClass(PACKAGE + "SuspendableActivityRegistry");
        Class<?> activityType = server.loadClass(PACKAGE + "SuspendableActivity");
        Object activity = Proxy.newProxyInstance(server, new Class<?>[] {activityType}, (proxy, method, arguments) -> switch (method.getName()) {
            case "prepare", "suspend" -> change(true);
            case "resume" -> {
                change(false);
                yield CompletableFuture.completedFuture(null); // the server need not wait for a broker
            }
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "Milena's listeners";
        });
        Method unregister = registryType.getMethod("unregisterActivity", activityType);
        Method getState = registryType.getMethod("getState");
        state = () -> getState.invoke(registry);
        registryType.getMethod("registerActivity", activityType).invoke(registry, activity); // calls suspend unless the server is running
        registration = () -> unregister.invoke(registry, activity);
    }

    private CompletableFuture<Void> change(boolean suspend) {
        suspended = suspend;
        return changed.get();
    }

    /** An activity that is registered during a resume is suspended, but may never be resumed. So the server's state has the last word. */
    boolean isSuspended() {
        try {
            return suspended && !state.call().toString().equals("RUNNING");
        } catch (Exception e) {
            throw new IllegalStateException("WildFly's suspend state cannot be read", e);
        }
    }

    @Override
    public synchronized void close() {
        try {
            registration.close();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "WildFly may keep an undeployed application in memory, because its suspend activity cannot be removed", e);
        }
    }
}
