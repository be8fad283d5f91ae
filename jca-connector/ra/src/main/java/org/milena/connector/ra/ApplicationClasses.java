package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Supplier;
import org.milena.connector.schema.LinkageFailures;

/** Loads the classes that an application names in its properties, and runs their code with its class loader as the thread's. */
record ApplicationClasses(ClassLoader loader) {

    private static final System.Logger LOG = System.getLogger(ApplicationClasses.class.getName());

    /**
     * Also finds Kafka's own serializers and deserializers, which the adapter contains.
     *
     * @throws IllegalArgumentException naming the property
     */
    Class<?> load(String property, String name) {
        for (ClassLoader each : new ClassLoader[] {loader, ApplicationClasses.class.getClassLoader()}) {
            try {
                return Class.forName(name, true, each);
            } catch (ClassNotFoundException e) {
                LOG.log(Level.TRACE, each + " has no class " + name);
            } catch (LinkageError e) {
                throw new IllegalArgumentException(property + ": " + LinkageFailures.describe(name, e), e);
            }
        }
        throw new IllegalArgumentException(property + ": there is no class " + name + " in the application");
    }

    <T> T call(Supplier<T> code) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return code.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** A failure is logged, and the others are still closed. */
    void close(List<AutoCloseable> resources) {
        resources.forEach(resource -> call(() -> {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, resource.getClass().getName() + " could not be closed, so what it holds may stay in memory", e);
            }
            return null;
        }));
    }
}
