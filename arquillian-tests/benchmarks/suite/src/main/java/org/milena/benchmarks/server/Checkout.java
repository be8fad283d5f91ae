package org.milena.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.testing.process.ExternalProcess;

/** The checkout whose build is measured. The system property {@code milena.test.checkout} names it. */
public final class Checkout {

    public static final Path ROOT = Path.of(System.getProperty("milena.test.checkout", ".")).toAbsolutePath().normalize();

    private Checkout() {
    }

    /** Fails unless the build has left that file or directory. */
    public static Path built(String path) {
        Path file = ROOT.resolve(path);
        if (!Files.exists(file)) {
            throw new IllegalStateException(file + " is missing. The script arquillian-tests/benchmarks/run builds it");
        }
        return file;
    }

    /** The first version in the root POM is the project's. */
    public static String version() throws IOException {
        return firstInPom(ROOT, "version");
    }

    /** The archive that a checkout has built. */
    public static Path distribution(Path checkout) throws IOException {
        return built(checkout.resolve("deploy/distribution/target/milena-" + firstInPom(checkout, "version") + ".tar.gz").toString());
    }

    /** A checkout of the previous release. */
    public static Path previous() {
        String path = System.getenv("MILENA_PREVIOUS");
        if (path == null) {
            throw new IllegalStateException("Set MILENA_PREVIOUS to a checkout of the previous release that was built with -Pdist");
        }
        return Path.of(path).toAbsolutePath();
    }

    /** The stock WildFly of the tests. */
    public static Path wildFly() throws IOException {
        return built("arquillian-tests/app-servers/target/wildfly-" + firstInPom(ROOT, "version.wildfly"));
    }

    private static String firstInPom(Path checkout, String element) throws IOException {
        String pom = Files.readString(checkout.resolve("pom.xml"));
        return Pattern.compile("<" + element + ">([^<]+)<").matcher(pom).results().findFirst().orElseThrow().group(1);
    }

    /** Ends with a plus if files have been changed since. */
    public static String commit() {
        boolean isChanged = !run("git", "-C", ROOT, "status", "--porcelain", "--", ".", ":!*.md", ":!docs").isEmpty();
        return run("git", "-C", ROOT, "rev-parse", "--short=9", "HEAD").get(0) + (isChanged ? "+" : "");
    }

    /** Runs a command, which must succeed, and returns its output. */
    public static List<String> run(Object... command) {
        try (ExternalProcess process = ExternalProcess.start(Stream.of(command).map(Object::toString).toList(), Map.of())) {
            return process.awaitSuccess(ExternalProcess.PATIENCE);
        }
    }
}
