package org.milena.tests.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds the EAR of a simulated later release from the current one. It has a higher feature level and one more database schema migration. */
public final class NextRelease {

    public static final int LEVEL = 999;

    private static final String MIGRATION = "V999__next.sql";

    private final FileSystem ear;
    private final Path workDir;

    private NextRelease(FileSystem ear, Path workDir) {
        this.ear = ear;
        this.workDir = workDir;
    }

    /** @param workDir an empty directory, in which the new EAR is created */
    public static Path build(Path current, Path workDir) throws IOException {
        Path next = Files.copy(current, workDir.resolve("milena.ear"));
        try (FileSystem ear = FileSystems.newFileSystem(next)) {
            new NextRelease(ear, workDir).patchEar();
        }
        return next;
    }

    private void patchEar() throws IOException {
        for (Path jar : files(ear.getPath("/"), ".jar")) {
            Files.copy(jar, workDir.resolve(jar.getFileName().toString()));
        }
        recompile("ejb-broker/core", "lib/milena-broker-core.jar", "final int LEVEL = ");
        Path migrations = Files.createDirectories(workDir.resolve("persistence/org/milena/persistence/migration"));
        Files.writeString(migrations.resolve(MIGRATION), "create table milena_next (id int primary key);");
        recompile("persistence", "lib/milena-persistence.jar", "SCRIPTS = ");
    }

    private static String patchSource(String source) {
        return source.replaceFirst("final int LEVEL = [^;]+", "final int LEVEL = " + LEVEL)
                .replace("SCRIPTS = List.of(", "SCRIPTS = List.of(\"" + MIGRATION + "\", ");
    }

    /** Patches and compiles the module's source files that contain the pattern, and updates the module's jar in the EAR with the result. */
    private void recompile(String module, String jar, String pattern) throws IOException {
        Path classes = Files.createDirectories(workDir.resolve(module));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "--release", "17", "-d", classes.toString(), "-cp",
                files(workDir, ".jar").stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))));
        for (Path source : files(Path.of("../..", module, "src/main/java"), ".java")) {
            String text = Files.readString(source);
            if (Pattern.compile(pattern).matcher(text).find()) {
                arguments.add(Files.writeString(workDir.resolve(source.getFileName()), patchSource(text)).toString());
            }
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).as("javac in " + module).isZero();
        Path copy = workDir.resolve(Path.of(jar).getFileName());
        try (FileSystem archive = FileSystems.newFileSystem(copy)) {
            for (Path file : files(classes, "")) {
                Files.copy(file, archive.getPath(classes.relativize(file).toString()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.copy(copy, ear.getPath(jar), StandardCopyOption.REPLACE_EXISTING);
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(suffix)).toList();
        }
    }
}
