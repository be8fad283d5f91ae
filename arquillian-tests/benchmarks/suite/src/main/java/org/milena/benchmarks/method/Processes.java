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
import org.milena.testing.process.ExternalProcess;

/** Reads what Linux has counted for some JVMs, and the size of their heaps. */
public record Processes(List<Long> pids) {

    /** The suite's own JVM, in which the clients run. */
    public static final Processes CLIENT = new Processes(List.of(ProcessHandle.current().pid()));

    private static final Path PROC = Path.of("/proc");
    private static final String JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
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
            kibibytes += kibibytes(pid, "VmRSS:");
        }
        return kibibytes / 1024.0;
    }

    double highestPeakMebibytes() throws IOException {
        long kibibytes = 0;
        for (long pid : pids) {
            kibibytes = Math.max(kibibytes, kibibytes(pid, "VmHWM:"));
        }
        return kibibytes / 1024.0;
    }

    private static long kibibytes(long pid, String field) throws IOException {
        List<String> status = Files.readAllLines(PROC.resolve(pid + "/status"));
        String line = status.stream().filter(each -> each.startsWith(field)).findAny().orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", ""));
    }

    double averageLiveHeapMebibytes() {
        return pids.stream().mapToLong(Processes::liveHeapBytes).average().orElseThrow() / (1 << 20);
    }

    /** The histogram ends with the line "Total INSTANCES BYTES". */
    private static long liveHeapBytes(long pid) {
        try (ExternalProcess jcmd = ExternalProcess.start(List.of(JCMD, Long.toString(pid), "GC.class_histogram"), Map.of())) {
            String total = jcmd.awaitSuccess(ExternalProcess.PATIENCE).stream().filter(line -> line.startsWith("Total")).findAny().orElseThrow();
            return Long.parseLong(total.split(" +")[2]);
        }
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
