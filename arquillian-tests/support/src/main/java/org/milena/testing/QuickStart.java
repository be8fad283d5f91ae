package org.milena.testing;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.milena.testing.process.ExternalProcess;

/**
 * A quick start of the manual, whose only Java block is a program in a single source file.
 *
 * @param page the text of the page
 * @param sourceFile the name under which the reader saves the program
 */
public record QuickStart(String page, String sourceFile) {

    private static final String DOCUMENTED_ADDRESS = "localhost:9092";
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java\n(.*?)^```");

    /** Reads a page of {@code docs/start}, which is found above the working directory. */
    public static QuickStart read(String pageName, String sourceFile) throws IOException {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
            Path file = directory.resolve("docs/start").resolve(pageName);
            if (Files.exists(file)) {
                return new QuickStart(Files.readString(file), sourceFile);
            }
        }
        throw new AssertionError("No directory above the working directory has docs/start/" + pageName);
    }

    /**
     * Runs the program in a new JVM against a broker, and returns the lines of its standard output.
     *
     * @param libraries one class of each jar that the page puts on the class path. The program gets no other jar.
     */
    public List<String> run(String bootstrapServers, Path directory, List<Class<?>> libraries) throws IOException {
        Path source = Files.writeString(directory.resolve(sourceFile), program().replace(DOCUMENTED_ADDRESS, bootstrapServers));
        String classPath = libraries.stream().map(QuickStart::jarOf).collect(Collectors.joining(File.pathSeparator));
        try (ExternalProcess process = ExternalProcess.start(CheapJvm.command("-cp", classPath, source.toString()), Map.of())) {
            return process.awaitSuccess(ExternalProcess.PATIENCE);
        }
    }

    private String program() {
        List<String> blocks = JAVA_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
        if (blocks.size() != 1) {
            throw new AssertionError("The page must have one Java block, but has " + blocks.size());
        }
        String program = blocks.get(0);
        if (Pattern.compile(DOCUMENTED_ADDRESS, Pattern.LITERAL).matcher(program).results().count() != 1) {
            throw new AssertionError(sourceFile + " must contain " + DOCUMENTED_ADDRESS + " exactly once");
        }
        return program;
    }

    private static String jarOf(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString();
    }
}
