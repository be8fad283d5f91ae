package org.milena.cdi.runtime;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.milena.connector.spi.ServerDeployment;

/**
 * The web modules of an application that have been initialized, and which of them a class runs in. A class of a WAR runs in that WAR. One of an EJB
 * jar or of the EAR's {@code lib} has no {@code java:comp} of its own, and borrows that of the module with the first context path. Thread-safe.
 */
final class WebModules {

    /** @param loader the module's class loader */
    record WebModule(String contextPath, ClassLoader loader, ApplicationContexts contexts) {

        /** Whether the senders and listeners of this class loader can start together with this module. */
        boolean hosts(ClassLoader classes) {
            return classes == loader || !ServerDeployment.isWebModule(classes);
        }
    }

    private final List<WebModule> modules = new CopyOnWriteArrayList<>();

    synchronized void add(WebModule module) {
        modules.add(module);
        modules.sort(Comparator.comparing(WebModule::contextPath));
    }

    /** In the order of their context paths. */
    List<WebModule> all() {
        return modules;
    }

    boolean isEmpty() {
        return modules.isEmpty();
    }

    /** Runs the task on this thread, in the contexts of the module that hosts these classes, and with their own class loader. */
    void run(ClassLoader classes, Runnable task) {
        hostOf(classes).contexts().run(() -> {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(classes);
            try {
                task.run();
            } finally {
                thread.setContextClassLoader(before);
            }
        });
    }

    private WebModule hostOf(ClassLoader classes) {
        for (WebModule module : modules) {
            if (module.loader() == classes) {
                return module;
            }
        }
        return modules.get(0);
    }
}
