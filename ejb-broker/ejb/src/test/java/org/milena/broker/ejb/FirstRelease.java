package org.milena.broker.ejb;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.tools.ToolProvider;

/** Loads the persistence code of Milena's first release, compiled from the git history, to test how that release treats a metadata database. */
final class FirstRelease extends URLClassLoader {

    private static final String COMMIT = "5d2ac41";
    private static final String PACKAGE = "org.milena.persistence.";

    private FirstRelease(URL[] code) {
        super(code, FirstRelease.class.getClassLoader());
    }

    /** Skips the calling test if git or the commit is not available. */
    static FirstRelease buildOrSkip(Path dir) throws IOException, InterruptedException {
        assumeTrue(unpack(dir), "Skipped: commit " + COMMIT + " is not in the git history");
        Path classes = Files.createDirectory(dir.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-proc:none", "-d", classes.toString(), "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        try (Stream<Path> sources = Files.walk(dir.resolve("java"))) {
            sources.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("The first release does not compile any more");
        }
        return new FirstRelease(new URL[] {classes.toUri().toURL(), dir.resolve("resources").toUri().toURL()});
    }

    private static boolean unpack(Path dir) throws IOException, InterruptedException {
        Process git;
        try {
            git = new ProcessBuilder("git", "-C", "../..", "archive", "--format=zip", COMMIT + ":persistence/src/main")
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException noGit) {
            return false;
        }
        try (InputStream output = git.getInputStream(); ZipInputStream files = new ZipInputStream(output)) {
            for (ZipEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                Path file = dir.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(files, file);
                }
            }
            output.readAllBytes(); // git does not exit until all of its output has been read
        }
        return git.waitFor() == 0;
    }

    /** Opens and closes the database. Opening it is the first step of that release's startup. */
    void start(String url, String user) throws Exception {
        Class<?> settings = loadClass(PACKAGE + "DatabaseSettings");
        Object urlSettings = settings.getMethod("url", String.class, String.class, String.class).invoke(null, url, user, "");
        try {
            ((AutoCloseable) loadClass(PACKAGE + "Database").getMethod("open", settings).invoke(null, urlSettings)).close();
        } catch (InvocationTargetException e) {
            throw (Exception) e.getCause();
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            if (!name.startsWith(PACKAGE)) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    public URL getResource(String name) {
        return name.startsWith(PACKAGE.replace('.', '/')) ? findResource(name) : super.getResource(name);
    }
}
