package org.milena.broker.s3;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.platform.Resources;
import org.milena.testing.Wait;

/** The main class of a child JVM. It uses the S3 store in a class loader of its own, and then waits until nothing of that is left. */
public final class Deployment implements BiConsumer<String, Long> {

    /** The arguments are the endpoint and the length of an upload. */
    public static void main(String[] arguments) throws Exception {
        Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
        WeakReference<ClassLoader> loader = deployAndUndeploy(arguments[0], Long.parseLong(arguments[1]));
        // The JDK's own thread for the idle connection to STS ends by itself, and has no context class loader.
        Wait.forValue("the end of all threads", () -> Thread.getAllStackTraces().keySet().stream().filter(thread -> !before.contains(thread))
                .map(Thread::getName).filter(name -> !name.equals("Keep-Alive-Timer")).toList(), List::isEmpty);
        Wait.until("the collection of the class loader", () -> {
            System.gc();
            return loader.get() == null;
        });
    }

    @SuppressWarnings("unchecked")
    private static WeakReference<ClassLoader> deployAndUndeploy(String endpoint, long length) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            classPath.add(new File(entry).toURI().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            ((BiConsumer<String, Long>) loader.loadClass(Deployment.class.getName()).getConstructor().newInstance()).accept(endpoint, length);
            return new WeakReference<>(loader);
        }
    }

    @Override
    public void accept(String endpoint, Long length) {
        try (Resources resources = new Resources()) {
            ObjectStore store = Stores.open(resources, Map.of(ObjectStoreKeys.URL, "s3://bucket", ObjectStoreKeys.ENDPOINT, endpoint));
            store.create("a/b", Stores.segment(length)).join();
            store.read("a/b").join();
        }
    }
}
