package org.milena.testing.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.milena.testing.report.Outcome.Kind;

/**
 * Appends each outcome to the file that {@code milena.test.journal} names. Surefire's own reports do not suffice: they do not count a class whose
 * {@code @BeforeAll} method fails an assumption as skipped.
 */
public final class Journal implements TestExecutionListener {
    /** The engine and the class. */
    private static final int CLASS_SEGMENTS = 2;

    private final Path file;
    private final Map<TestIdentifier, Long> startedNanos = new ConcurrentHashMap<>();

    /** Called by JUnit's service loader. Outside Maven the property is not set, and nothing is written. */
    public Journal() {
        this(System.getProperty("milena.test.journal") == null ? null : Path.of(System.getProperty("milena.test.journal")));
    }

    Journal(Path file) {
        this.file = file;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getUniqueIdObject().getSegments().size() == CLASS_SEGMENTS) {
            startedNanos.put(test, System.nanoTime());
            append(Kind.STARTED, test, "");
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        append(Kind.SKIPPED, test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case ABORTED -> append(Kind.SKIPPED, test,
                    result.getThrowable().map(Throwable::getMessage).orElse("").replace("Assumption failed: ", ""));
            case FAILED -> append(Kind.FAILED, test, result.getThrowable().map(Throwable::toString).orElse(""));
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    append(Kind.PASSED, test, "");
                }
            }
        }
        Long started = startedNanos.remove(test);
        if (started != null) {
            append(Kind.FINISHED, test, Long.toString(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started)));
        }
    }

    /** One write per line, so that the lines of several JVMs do not mix. */
    private void append(Kind kind, TestIdentifier test, String detail) {
        if (file == null) {
            return;
        }
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, new Outcome(kind, name(test), detail).line().getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(TestIdentifier test) {
        int segments = test.getUniqueIdObject().getSegments().size();
        String type = test.getUniqueIdObject().getSegments().get(Math.min(segments, CLASS_SEGMENTS) - 1).getValue().replace("org.milena.", "");
        String server = System.getProperty("milena.test.server");
        return type + (segments > CLASS_SEGMENTS ? "#" + test.getLegacyReportingName() : "") + (server == null ? "" : " on " + server);
    }
}
