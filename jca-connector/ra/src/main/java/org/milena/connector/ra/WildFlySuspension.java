package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Follows WildFly's suspend and resume, which the server applies to message-driven beans but not to an adapter's own threads. A server is also
 * suspended while it boots. It registers a {@code SuspendableActivity} by reflection. On other servers it is never suspended.
 */
final class WildFlySuspension implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(WildFlySuspension.class.getName());
    private static final String PACKAGE = "org.jboss.as.server.suspend.";

    private final Supplier<CompletableFuture<Void>> changed;
    private volatile boolean suspended;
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

    private synchronized void register(ClassLoader server) throws ReflectiveOperationException {
        Object container = server.loadClass("org.jboss.as.server.CurrentServiceContainer").getMethod("getServiceContainer").invoke(null);
        Class<?> nameType = server.loadClass("org.jboss.msc.service.ServiceName");
        Object service = server.loadClass("org.jboss.msc.service.ServiceRegistry").getMethod("getRequiredService", nameType)
                .invoke(container, nameType.getMethod("parse", String.class).invoke(null, "org.wildfly.server.suspendable-activity-registry"));
        Object registry = server.loadClass("org.jboss.msc.service.ServiceController").getMethod("getValue").invoke(service);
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
        registryType.getMethod("registerActivity", activityType).invoke(registry, activity);
        registration = () -> unregister.invoke(registry, activity);
        suspended = !registryType.getMethod("getState").invoke(registry).toString().equals("RUNNING");
    }

    private CompletableFuture<Void> change(boolean suspend) {
        synchronized (this) {
            suspended = suspend;
        }
        return changed.get();
    }

    boolean isSuspended() {
        return suspended;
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
