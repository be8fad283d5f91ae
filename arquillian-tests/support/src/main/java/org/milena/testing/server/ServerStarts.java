package org.milena.testing.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The file in which {@code .ci/run} counts server starts and EAR deployments. Several JVMs may append to it at the same time. */
public final class ServerStarts {
    /** Scripts that start servers read this path from the environment variable {@code MILENA_TEST_STARTS}. */
    public static final Path FILE = Path.of(System.getProperty("milena.test.starts", "target/server-starts.log")).toAbsolutePath();

    private ServerStarts() { }

    /** Appends one line: {@code start} or {@code deploy}, then {@code wildfly} or {@code payara}, then the label. */
    public static void record(String event, String server, String label) throws IOException {
        Files.createDirectories(FILE.getParent());
        Files.writeString(FILE, event + " " + server + " " + label + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
