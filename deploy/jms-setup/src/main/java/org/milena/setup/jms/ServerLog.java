package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a server logs from a moment on. It has the causes that its tools do not report, or no longer can. */
record ServerLog(Path file, long start) {

    private static final Pattern CAUSE = Pattern.compile("^\\S+ \\S+ (ERROR|FATAL) |^Caused by: ");
    private static final int MAX_LINES = 8;
    private static final int MAX_LINE_LENGTH = 700;

    static ServerLog fromNow(Path file) {
        return new ServerLog(file, file.toFile().length());
    }

    /** The first errors without their stack traces, to be appended to a message. Empty if there are none, or if the server logs elsewhere. */
    String errors() throws IOException {
        if (!Files.isReadable(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file); BufferedReader reader = new BufferedReader(new InputStreamReader(in, UTF_8))) {
            boolean rotated = Files.size(file) < start;
            in.skipNBytes(rotated ? 0 : start);
            String errors = reader.lines().filter(CAUSE.asPredicate()).distinct().limit(MAX_LINES)
                    .map(line -> "\n  " + line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH))).collect(Collectors.joining());
            return errors.isEmpty() ? "" : "\nFrom " + file + ":" + errors;
        }
    }
}
