package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.testing.CheapJvm;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.FileTrees;

/**
 * A user's project outside the checkout. Its local repository has this build's jars and POMs as {@code mvn install} would copy them, and links to
 * everything else in the real one.
 */
final class MavenProject implements AutoCloseable {

    static final String VERSION = System.getProperty("milena.version");

    private static final Path CHECKOUT = Path.of("../..");
    private static final Map<String, String> INSTALLED = Map.of("milena-bom", "jca-connector/bom", "milena-cdi", "jca-connector/cdi",
            "milena-connector-spi", "jca-connector/spi", "milena-connector-api", "jca-connector/api", "milena-test", "jca-connector/test");
    private static final Pattern TYPE = Pattern.compile("(?m)^(?:public )?(?:class|record) (\\w+)");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");

    private final Path directory;
    private final Path repository;
    private final Path shared = Path.of(System.getProperty("milena.test.maven.repository"));
    private final List<Path> links = new ArrayList<>();

    MavenProject(Path scratch) throws IOException {
        directory = Files.createDirectory(scratch.resolve("project"));
        repository = scratch.resolve("repository");
        for (Map.Entry<String, String> module : INSTALLED.entrySet()) {
            install(module.getKey(), CHECKOUT.resolve(module.getValue()));
        }
        linkChildren(shared, repository);
        linkChildren(shared.resolve("org"), repository.resolve("org"));
    }

    private void install(String artifact, Path module) throws IOException {
        assertThat(module.resolve("pom.xml")).content().contains("<maven.install.skip>false<");
        Path target = Files.createDirectories(repository.resolve("org/milena").resolve(artifact).resolve(VERSION));
        String name = artifact + "-" + VERSION;
        Files.copy(module.resolve("target/.flattened-pom.xml"), target.resolve(name + ".pom"));
        if (!artifact.equals("milena-bom")) {
            String file = artifact.equals("milena-test") ? artifact : name;
            Files.copy(module.resolve("target").resolve(file + ".jar"), target.resolve(name + ".jar"));
        }
    }

    private void linkChildren(Path from, Path to) throws IOException {
        try (Stream<Path> children = Files.list(from)) {
            for (Path child : children.toList()) {
                Path link = to.resolve(child.getFileName());
                if (!Files.exists(link)) {
                    links.add(Files.createSymbolicLink(link, child));
                }
            }
        }
    }

    Path resolve(String path) {
        return directory.resolve(path);
    }

    void write(String path, String content) throws IOException {
        Files.createDirectories(resolve(path).getParent());
        Files.writeString(resolve(path), content);
    }

    /** Writes a source file where its package and name say. A class whose name ends in Test is a test. */
    void addSource(String source) throws IOException {
        String type = TYPE.matcher(source).results().findFirst().orElseThrow().group(1);
        String folder = PACKAGE.matcher(source).results().map(name -> name.group(1).replace('.', '/') + "/").findFirst().orElse("");
        write("src/" + (type.endsWith("Test") ? "test" : "main") + "/java/" + folder + type + ".java", source);
    }

    /** Returns the output of a successful build. The timeout allows for downloads. */
    String run(String... arguments) {
        String jvmOptions = String.join(" ", CheapJvm.OPTIONS);
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("milena.test.maven.home"), "bin", "mvn").toString(), "-B", "-ntp",
                "-f", resolve("pom.xml").toString(), "-Dmaven.repo.local=" + repository, "-DargLine=" + jvmOptions));
        if (System.getProperty("milena.test.maven.mode").equals("offline=true")) {
            command.add("--offline");
        }
        command.addAll(List.of(arguments));
        try (ExternalProcess maven = ExternalProcess.start(command, Map.of("MAVEN_OPTS", jvmOptions, "JAVA_HOME", System.getProperty("java.home")))) {
            return String.join("\n", maven.awaitSuccess(Duration.ofMinutes(10)));
        }
    }

    @Override
    public void close() throws IOException {
        for (Path link : links) {
            Files.delete(link);
        }
        FileTrees.delete(repository.resolve("org/milena"));
        keepDownloads();
    }

    /** A group that the real repository lacked had no link. Without its files, the next run would download them again, or fail offline. */
    private void keepDownloads() throws IOException {
        try (Stream<Path> files = Files.walk(repository)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path kept = shared.resolve(repository.relativize(file));
                if (!Files.exists(kept)) {
                    Path partial = Files.createDirectories(kept.getParent()).resolve(UUID.randomUUID() + ".partial");
                    Files.move(Files.copy(file, partial), kept, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
    }
}
