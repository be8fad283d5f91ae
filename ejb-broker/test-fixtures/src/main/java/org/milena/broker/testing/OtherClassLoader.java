package org.milena.broker.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The class path once more, in a class loader beside the test's: as a deployment has it, which comes and goes in a JVM that stays. */
public final class OtherClassLoader {

    /** JDK 17 keeps the last record of all whose methods were linked (JDK-8078641): see {@link #linkAnother}. */
    private record Last(String any) {
    }

    /** Notes what it is asked for when it is closed. */
    private static final class Closing extends URLClassLoader {

        private final Set<String> late;
        private volatile boolean closed;

        private Closing(URL[] classPath, Set<String> late) {
            super(classPath, ClassLoader.getPlatformClassLoader());
            this.late = late;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (closed) {
                late.add(name);
            }
            return super.findClass(name);
        }

        @Override
        public void close() throws IOException {
            closed = true;
            super.close();
        }
    }

    private final WeakReference<ClassLoader> loader;
    private final Set<String> late;

    private OtherClassLoader(ClassLoader loader, Set<String> late) {
        this.loader = new WeakReference<>(loader);
        this.late = late;
    }

    /**
     * Runs a life in a class loader of its own, which nobody refers to afterwards.
     *
     * @param life     has a constructor without parameters; ends what it began
     * @param argument of a class of the JDK
     */
    @SuppressWarnings("unchecked")
    public static <T> OtherClassLoader live(Class<? extends Consumer<T>> life, T argument) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Set<String> late = ConcurrentHashMap.newKeySet();
        try (URLClassLoader loader = new Closing(classPath(), late)) {
            Thread.currentThread().setContextClassLoader(loader);
            var constructor = loader.loadClass(life.getName()).getDeclaredConstructor();
            constructor.setAccessible(true);
            ((Consumer<T>) constructor.newInstance()).accept(argument);
            return new OtherClassLoader(loader, late);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Whether it can be collected; gives the JVM half a minute for it. */
    public boolean isReleased() {
        linkAnother();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (loader.get() != null && System.nanoTime() < deadline) {
            System.gc();
        }
        return loader.get() == null;
    }

    /** Of a class loader that nobody looks at. */
    private static void linkAnother() {
        try (URLClassLoader another = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            var constructor = another.loadClass(Last.class.getName()).getDeclaredConstructor(String.class);
            constructor.setAccessible(true);
            Object last = constructor.newInstance("");
            if (!last.equals(constructor.newInstance("")) || last.hashCode() != 0 || last.toString().isEmpty()) {
                throw new AssertionError("all three have to be linked");
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static URL[] classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator)).map(OtherClassLoader::url).toArray(URL[]::new);
    }

    /**
     * Classes that somebody wanted to load, by now, after the class loader was closed, as a server closes it. The error that he got may stay on his stack, and
     * with it the class loader: on that of the JDK's finalizer thread until the next one, which may be never.
     */
    public Set<String> askedForTooLate() {
        return late;
    }

    private static URL url(String entry) {
        try {
            return new File(entry).toURI().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
