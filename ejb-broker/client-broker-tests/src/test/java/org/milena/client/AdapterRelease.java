package org.milena.client;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.tools.ToolProvider;

/** The client classes that an application bundles with its adapter. Those of a release are compiled from git's history. */
enum AdapterRelease {

    CURRENT("org.milena.client", null),
    FIRST("org.milena.connector.client", "5d2ac41:jca-connector/ra/src/main/java/org/milena/connector/client"),
    SECOND("org.milena.client", "700cb6f2:ejb-broker/client/src/main/java/org/milena/client");

    private final String clientPackage;
    private final String tree;

    AdapterRelease(String clientPackage, String tree) {
        this.clientPackage = clientPackage;
        this.tree = tree;
    }

    /** Compiles {@code Application.java.template} for this release. Skips the test if git's history is missing. */
    Class<?> application(Path dir) throws IOException, InterruptedException, ClassNotFoundException {
        Path sources = Files.createDirectories(dir.resolve("sources"));
        Path classes = Files.createDirectories(dir.resolve("classes"));
        if (tree != null) {
            unpack(sources);
        }
        try (InputStream template = AdapterRelease.class.getResourceAsStream("Application.java.template")) {
            Files.writeString(sources.resolve("Application.java"),
                    new String(template.readAllBytes(), StandardCharsets.UTF_8).replace("CLIENT_PACKAGE", clientPackage));
        }
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-proc:none", "-encoding", "UTF-8", "-d", classes.toString(), "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        try (Stream<Path> files = Files.list(sources)) {
            files.map(Path::toString).forEach(arguments::add);
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("The application does not compile with the adapter " + this);
        }
        return new ClientFirst(classes).loadClass(clientPackage + ".Application");
    }

    private void unpack(Path sources) throws IOException, InterruptedException {
        Process git;
        try {
            git = new ProcessBuilder("git", "-C", "../..", "archive", "--format=zip", tree).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException noGit) {
            git = abort("Skipped: git is not installed");
        }
        try (InputStream output = git.getInputStream(); ZipInputStream files = new ZipInputStream(output)) {
            for (ZipEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                Files.copy(files, sources.resolve(entry.getName()));
            }
            output.readAllBytes();
        }
        assumeTrue(git.waitFor() == 0, "Skipped: git's history lacks " + tree);
    }

    /** Loads the client's package itself, from the compiled classes or else from the current client, and everything else from the test. */
    private final class ClientFirst extends URLClassLoader {

        ClientFirst(Path classes) throws IOException {
            super(tree != null ? new URL[] {classes.toUri().toURL()}
                    : new URL[] {classes.toUri().toURL(), Cluster.class.getProtectionDomain().getCodeSource().getLocation()},
                    AdapterRelease.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                if (!name.startsWith(clientPackage + ".")) {
                    return super.loadClass(name, resolve);
                }
                Class<?> known = findLoadedClass(name);
                return known == null ? findClass(name) : known;
            }
        }
    }
}
