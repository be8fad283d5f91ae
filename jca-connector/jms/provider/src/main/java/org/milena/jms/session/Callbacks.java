package org.milena.jms.session;

/** Runs an application's listeners on the provider's threads. */
final class Callbacks {

    private Callbacks() {
    }

    /**
     * Returns what the callback has thrown, or null. An interrupt that it leaves behind was meant for it, and is cleared.
     *
     * @param classes the context class loader of the thread that registered the callback
     */
    static Throwable run(ClassLoader classes, Runnable callback) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes);
        try {
            callback.run();
            return null;
        } catch (Throwable e) { // other JVM languages throw checked exceptions too
            return e;
        } finally {
            thread.setContextClassLoader(before);
            Thread.interrupted();
        }
    }
}
