package org.milena.setup.jms;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A class loader with the library of {@code milena-jms.rar}, some of a server's libraries, and this command's classes. */
final class AdapterClasses implements AutoCloseable {

    private static final String LIBRARY = "milena-jms-adapter.jar";

    private final Path rar;
    private final Path serverDirectory;
    private final String serverJars;
    private Path library;
    /** Null until it is first needed. */
    private URLClassLoader loader;

    /**
     * @param serverDirectory has the server's jars, at any depth
     * @param serverJars      a regular expression for the names of those that are needed
     */
    AdapterClasses(Path rar, Path serverDirectory, String serverJars) {
        this.rar = rar;
        this.serverDirectory = serverDirectory;
        this.serverJars = serverJars;
    }

    /** Calls the static method of this name. */
    Object call(String className, String name, Object... arguments) throws IOException, ReflectiveOperationException {
        Method method = Arrays.stream(loader().loadClass(className).getMethods()).filter(each -> each.getName().equals(name)).findFirst()
                .orElseThrow(() -> new NoSuchMethodException(name));
        return method.invoke(null, arguments);
    }

    ClassLoader loader() throws IOException {
        if (loader == null) {
            library = Files.createTempFile("milena-jms", ".jar");
            try (FileSystem archive = FileSystems.newFileSystem(rar);
                 Stream<Path> files = Files.walk(serverDirectory, FileVisitOption.FOLLOW_LINKS)) {
                Files.copy(archive.getPath(LIBRARY), library, StandardCopyOption.REPLACE_EXISTING);
                URL command = AdapterClasses.class.getProtectionDomain().getCodeSource().getLocation();
                List<URL> jars = new ArrayList<>(List.of(library.toUri().toURL(), command));
                for (Path jar : files.filter(each -> String.valueOf(each.getFileName()).matches(serverJars)).toList()) {
                    jars.add(jar.toUri().toURL());
                }
                loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            }
        }
        return loader;
    }

    @Override
    public void close() throws IOException {
        if (loader != null) {
            loader.close();
        }
        if (library != null) {
            Files.delete(library);
        }
    }
}
