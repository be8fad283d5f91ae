package org.milena.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;
import org.milena.test.bridge.RunningBroker;

/**
 * Loads the broker and its libraries from the jars inside {@code milena-test}. It shares only the JDK and {@code org.milena.test.bridge} with the
 * test, so the test may use any version of kafka-clients, Netty, Jackson or SLF4J.
 *
 * <p>Each jar is copied to a temporary file, which is deleted as soon as it is open. One instance serves all brokers until the JVM ends.
 */
final class RuntimeClassLoader extends ClassLoader {

    private static final String DIRECTORY = "/META-INF/milena-test/";
    private static final String SHARED_PACKAGE = RunningBroker.class.getPackageName() + ".";
    private static final int COPY_BUFFER_BYTES = 256 << 10;

    static {
        registerAsParallelCapable();
    }

    private final List<JarFile> jars = new ArrayList<>();

    RuntimeClassLoader() {
        super("milena-test", getPlatformClassLoader());
        byte[] buffer = new byte[COPY_BUFFER_BYTES];
        try (InputStream index = bundled("index.txt")) {
            for (String name : new String(index.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                jars.add(open(name, buffer));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The test broker's libraries cannot be copied to " + System.getProperty("java.io.tmpdir"), e);
        }
    }

    private static InputStream bundled(String name) {
        InputStream content = RuntimeClassLoader.class.getResourceAsStream(DIRECTORY + name);
        if (content == null) {
            throw new IllegalStateException("milena-test lacks " + DIRECTORY + name + ". Put its unchanged jar on the class path.");
        }
        return content;
    }

    private static JarFile open(String name, byte[] buffer) throws IOException {
        Path copy = Files.createTempFile("milena-test-", ".jar");
        try {
            try (InputStream in = bundled(name); OutputStream out = Files.newOutputStream(copy)) {
                for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                    out.write(buffer, 0, length);
                }
            }
            return new JarFile(copy.toFile(), false, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, Runtime.version());
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
    }

    /** Searches the jars before the JDK, which would throw an exception for each of their classes. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(SHARED_PACKAGE)) {
            return RunningBroker.class.getClassLoader().loadClass(name);
        }
        if (!name.startsWith("java.")) {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                Class<?> own = loaded == null ? define(name) : loaded;
                if (own != null) {
                    return own;
                }
            }
        }
        return getParent().loadClass(name);
    }

    /** Returns null if no jar has the class. */
    private Class<?> define(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/').concat(".class");
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(file);
            if (entry != null) {
                try (InputStream in = jar.getInputStream(entry)) {
                    byte[] bytes = new byte[(int) entry.getSize()];
                    in.readNBytes(bytes, 0, bytes.length);
                    return defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }
        return null;
    }

    @Override
    protected URL findResource(String name) {
        Enumeration<URL> found = findResources(name);
        return found.hasMoreElements() ? found.nextElement() : null;
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        List<URL> found = new ArrayList<>();
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(name);
            if (entry != null) {
                try {
                    found.add(new URL("milena-test", null, -1, "/" + found.size() + "/" + name, new EntryHandler(jar, entry)));
                } catch (MalformedURLException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
        return Collections.enumeration(found);
    }

    /** A {@code jar:} URL would need the deleted file. */
    private static final class EntryHandler extends URLStreamHandler {

        private final JarFile jar;
        private final JarEntry entry;

        EntryHandler(JarFile jar, JarEntry entry) {
            this.jar = jar;
            this.entry = entry;
        }

        @Override
        protected URLConnection openConnection(URL location) {
            return new URLConnection(location) {
                @Override
                public void connect() {
                    // The jar is open.
                }

                @Override
                public InputStream getInputStream() throws IOException {
                    return jar.getInputStream(entry);
                }
            };
        }
    }
}
