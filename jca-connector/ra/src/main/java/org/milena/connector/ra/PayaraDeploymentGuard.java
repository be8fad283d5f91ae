package org.milena.connector.ra;

import jakarta.resource.spi.BootstrapContext;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Keeps Payara from deploying an application without its beans.
 *
 * <p>Payara 6.2025.9 holds a deployment's first class loader only weakly, until it becomes the thread's context class loader. If the garbage
 * collector takes it before that, Payara reads no annotations and reports success. It sends an event in between, at which this guard replaces a
 * lost class loader. It uses reflection, because Payara's classes are not available at compile time.
 */
final class PayaraDeploymentGuard implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(PayaraDeploymentGuard.class.getName());
    private static final String LOADER_CREATED = "After_Deployment_ClassLoader_Creation";
    /** A collection can take a replacement too. */
    private static final int MAX_REPLACEMENTS = 3;

    private final ClassLoader payara;
    private final Class<?> eventsType;
    private final Class<?> listenerType;
    private final Object listener;

    private PayaraDeploymentGuard(ClassLoader payara) throws ReflectiveOperationException {
        this.payara = payara;
        eventsType = payara.loadClass("org.glassfish.api.event.Events");
        listenerType = payara.loadClass("org.glassfish.api.event.EventListener");
        listener = Proxy.newProxyInstance(listenerType.getClassLoader(), new Class<?>[] {listenerType}, this::answer);
        eventsType.getMethod("register", listenerType).invoke(service(eventsType), listener);
    }

    /** Returns null if the application server is not Payara, or is a version of Payara that is not recognized. */
    static PayaraDeploymentGuard of(BootstrapContext context) {
        if (!PayaraRecovery.isPayara(context)) {
            return null;
        }
        try {
            return new PayaraDeploymentGuard(context.getClass().getClassLoader());
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "This Payara version is not recognized, so the class loaders of its deployments are not checked", e);
            return null;
        }
    }

    private Object answer(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "event" -> {
                if (LOADER_CREATED.equals(get(arguments[0], "name"))) {
                    holdClassLoaderOf(get(arguments[0], "hook"));
                }
                yield null;
            }
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> "Milena's deployment guard";
        };
    }

    private void holdClassLoaderOf(Object deployment) throws ReflectiveOperationException {
        Object loader = get(deployment, "getClassLoader");
        for (int replacements = 0; loader == null; replacements++) {
            if (replacements == MAX_REPLACEMENTS) {
                throw refusal();
            }
            createClassLoader(deployment);
            loader = get(deployment, "getClassLoader");
        }
        // Payara does the same after the event, and restores the thread's own class loader when it has prepared the deployment.
        Thread.currentThread().setContextClassLoader((ClassLoader) loader);
    }

    private void createClassLoader(Object deployment) throws ReflectiveOperationException {
        Class<?> hierarchyType = payara.loadClass("org.glassfish.internal.api.ClassLoaderHierarchy");
        Class<?> handlerType = payara.loadClass("org.glassfish.api.deployment.archive.ArchiveHandler");
        deployment.getClass().getMethod("createDeploymentClassLoader", hierarchyType, handlerType)
                .invoke(deployment, service(hierarchyType), get(deployment, "getArchiveHandler"));
    }

    /** Payara only logs any other exception of a listener. */
    private RuntimeException refusal() throws ReflectiveOperationException {
        return (RuntimeException) payara.loadClass("org.glassfish.deployment.common.DeploymentException").getConstructor(String.class)
                .newInstance("Payara has lost the application's class loader to a garbage collection, and would skip its beans. Deploy it again.");
    }

    private Object service(Class<?> type) throws ReflectiveOperationException {
        return payara.loadClass("org.glassfish.internal.api.Globals").getMethod("get", Class.class).invoke(null, type);
    }

    private static Object get(Object from, String getter) throws ReflectiveOperationException {
        return from.getClass().getMethod(getter).invoke(from);
    }

    @Override
    public void close() {
        try {
            eventsType.getMethod("unregister", listenerType).invoke(service(eventsType), listener);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "Payara may keep the class loader of this adapter after undeploy", e);
        }
    }
}
