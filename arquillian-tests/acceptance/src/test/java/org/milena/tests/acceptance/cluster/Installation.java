package org.milena.tests.acceptance.cluster;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.testing.process.ExternalProcess;

/** The distribution with its add-on, unpacked read-only, and a Java runtime without a compiler. If the test is root, another account runs them. */
public final class Installation {

    public static final Path CHECKOUT = Path.of(System.getProperty("milena.test.checkout")).normalize();
    public static final String VERSION = System.getProperty("milena.test.version");

    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));
    private static final String NOBODY = "65534";
    private static final String JRE_MODULES = "java.se,jdk.unsupported,jdk.management,jdk.crypto.ec,jdk.naming.dns,jdk.security.auth,"
            + "jdk.security.jgss,jdk.zipfs,jdk.net,jdk.charsets,jdk.httpserver,jdk.xml.dom,jdk.sctp,jdk.jfr";

    private static final String PREVIOUS_VERSION = "0.5.0";

    private final Path directory;
    private final Set<Path> upgradedBases = new HashSet<>();
    /** Null unless the bases begin with the previous release. */
    private Path previousCheckout;
    private boolean hasClassArchive;

    public Installation(Path directory) {
        this.directory = directory;
    }

    void addPreviousRelease(Path checkout) {
        previousCheckout = checkout;
    }

    void addClassArchive() {
        hasClassArchive = true;
    }

    /** From now on, this build's programs operate the base. */
    public void upgrade(Path base) {
        upgradedBases.add(base);
    }

    public void unpack() throws IOException {
        Files.createDirectories(directory);
        for (String archive : List.of("deploy/distribution/target/milena-", "deploy/services/target/milena-services-")) {
            run("tar", "-xf", CHECKOUT.resolve(archive + VERSION + ".tar.gz"), "-C", directory);
            if (previousCheckout != null) {
                run("tar", "-xf", previousCheckout.resolve(archive + PREVIOUS_VERSION + ".tar.gz"), "-C", directory);
            }
        }
        run(Path.of(System.getProperty("java.home"), "bin", "jlink"), "-J-XX:TieredStopAtLevel=1", "--add-modules", JRE_MODULES, "--output", jre());
        if (hasClassArchive) {
            run(jre().resolve("bin/java"), "-Xshare:dump");
            run("env", "JAVA_HOME=" + jre(), home().resolve("bin/milena"), "optimize");
        }
        run("chmod", "-R", "a-w", directory);
    }

    public Path home() {
        return directory.resolve("milena-" + VERSION);
    }

    public Path jre() {
        return directory.resolve("jre");
    }

    /** Starts a program of {@code bin} as the servers' account, with none of the test's environment. */
    ExternalProcess start(Path base, String program, String... arguments) throws IOException {
        Path home = previousCheckout == null || upgradedBases.contains(base) ? home() : directory.resolve("milena-" + PREVIOUS_VERSION);
        List<String> line = new ArrayList<>(List.of(home.resolve("bin").resolve(program).toString()));
        line.addAll(List.of(arguments));
        return launch(base, program + " " + String.join(" ", arguments), line, Map.of());
    }

    /** Starts a shell script in the same way, in the installation's directory. It ends at the first command that fails. */
    public ExternalProcess shell(Path base, Map<String, String> variables, String script) throws IOException {
        return launch(base, script, List.of("sh", "-ec", script), variables);
    }

    private ExternalProcess launch(Path base, String name, List<String> line, Map<String, String> variables) throws IOException {
        List<String> command = new ArrayList<>(ROOT ? List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups") : List.of());
        command.addAll(line);
        ProcessBuilder builder = new ProcessBuilder(command).directory(home().toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", jre().toString(), "MILENA_BASE", base.toString()));
        builder.environment().putAll(variables);
        ExternalProcess process = new ExternalProcess(base.getFileName() + ": " + name, builder.start());
        process.closeInput();
        return process;
    }

    /** Makes the servers' account the owner of a file that the test has created. */
    public static Path handOver(Path file) throws IOException {
        return ROOT ? Files.setAttribute(file, "unix:uid", Integer.valueOf(NOBODY)) : file;
    }

    /** Runs a command as the test's own account, and returns its output. */
    public static List<String> run(Object... command) {
        try (ExternalProcess process = ExternalProcess.start(Stream.of(command).map(Object::toString).toList(), Map.of())) {
            return process.awaitSuccess(Cluster.TIMEOUT);
        }
    }

    /** The jar on the test's class path that has this class, which is not loaded. */
    public static Path jarOf(String className) throws IOException, URISyntaxException {
        URL resource = Installation.class.getResource("/" + className.replace('.', '/') + ".class");
        return Path.of(((JarURLConnection) resource.openConnection()).getJarFileURL().toURI());
    }
}
