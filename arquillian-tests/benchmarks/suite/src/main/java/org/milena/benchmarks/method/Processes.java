package org.milena.benchmarks.method;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what Linux has counted for some JVMs. */
public record Processes(List<Long> pids) {

    /** The suite's own JVM, in which the clients run. */
    public static final Processes CLIENT = new Processes(List.of(ProcessHandle.current().pid()));

    private static final Path PROC = Path.of("/proc");
    private static final double TICKS_PER_SECOND = 100;
    private static final Pattern COMPILER = Pattern.compile("\\(C[12] CompilerThre\\)");
    /** The columns of user and system time, counted from the one after the name. */
    private static final int USER_TIME = 11;
    private static final int SYSTEM_TIME = 12;

    /** Fails if one of them has ended. */
    double cpuSeconds() throws IOException {
        double seconds = 0;
        for (long pid : pids) {
            seconds += seconds(Files.readString(PROC.resolve(pid + "/stat")));
        }
        return seconds;
    }

    double residentMebibytes() throws IOException {
        long kibibytes = 0;
        for (long pid : pids) {
            List<String> status = Files.readAllLines(PROC.resolve(pid + "/status"));
            String line = status.stream().filter(each -> each.startsWith("VmRSS:")).findAny().orElseThrow();
            kibibytes += Long.parseLong(line.replaceAll("\\D", ""));
        }
        return kibibytes / 1024.0;
    }

    /** By thread, because a JVM ends compiler threads that it no longer needs. */
    Map<Path, Double> compilerSeconds() throws IOException {
        Map<Path, Double> seconds = new HashMap<>();
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task"))) {
                threads.forEach(thread -> status(thread).filter(COMPILER.asPredicate()).ifPresent(line -> seconds.put(thread, seconds(line))));
            }
        }
        return seconds;
    }

    /** Empty if the thread has just ended. */
    private static Optional<String> status(Path thread) {
        try {
            return Optional.of(Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static double seconds(String status) {
        String[] columns = status.substring(status.lastIndexOf(") ") + 2).split(" ");
        return (Long.parseLong(columns[USER_TIME]) + Long.parseLong(columns[SYSTEM_TIME])) / TICKS_PER_SECOND;
    }
}
