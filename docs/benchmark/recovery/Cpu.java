import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The CPU seconds that the backup's threads, this process and the whole machine have used, and the time at which they were read. */
record Cpu(double backup, double own, double machine, double seconds) {

    private static final double TICKS_PER_SECOND = 100;

    static Cpu now() throws IOException {
        String[] ticks = Files.readAllLines(Path.of("/proc/stat")).get(0).split("\\s+");
        long busy = IntStream.of(1, 2, 3, 6, 7).mapToLong(column -> Long.parseLong(ticks[column])).sum(); // all but idle and iowait
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long backupNanos = Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().matches("milena-(backup|remote).*"))
                .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId())).sum();
        return new Cpu(backupNanos / 1e9, ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e9,
                busy / TICKS_PER_SECOND, System.nanoTime() / 1e9);
    }

    /** Adds the cores that were used since then. The kernel's writing of dirty pages counts as another process. */
    void addUseTo(Rounds rounds, String side) throws IOException {
        Cpu end = now();
        double elapsed = end.seconds - seconds;
        rounds.add("cores of the brokers and the producer", side, (end.own - own) / elapsed);
        rounds.add("cores of the backup's threads among them", side, (end.backup - backup) / elapsed);
        rounds.add("cores of other processes", side, (end.machine - machine - (end.own - own)) / elapsed);
    }
}
