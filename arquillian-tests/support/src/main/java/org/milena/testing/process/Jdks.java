package org.milena.testing.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds JDKs other than the one that runs the tests. */
public final class Jdks {

    private Jdks() {
    }

    /** Named by {@code JDK25_HOME}, or where packages put it. */
    public static Optional<Path> jdk25() throws IOException {
        String named = System.getenv("JDK25_HOME");
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        Path packaged = Path.of("/usr/lib/jvm");
        if (!Files.isDirectory(packaged)) {
            return Optional.empty();
        }
        try (Stream<Path> jdks = Files.list(packaged)) {
            return jdks.filter(jdk -> jdk.getFileName().toString().matches("(.*\\D)?25(\\D.*)?") && Files.isExecutable(jdk.resolve("bin/java")))
                    .findFirst();
        }
    }
}
