package org.milena.broker.command;

import java.io.PrintWriter;
import java.util.Locale;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.time.BrokerClock;

/** Prints messages, and a line about a download every two seconds. A shorter download prints none. One thread uses it. */
final class Progress implements RestoreContext.Listener {

    private static final long INTERVAL_MS = 2_000;
    private static final String[] UNITS = {"KiB", "MiB", "GiB", "TiB", "PiB"};

    private final PrintWriter out;
    private final BrokerClock clock;
    /** Of the current download; -1 before its first report. */
    private long totalBytes = -1;
    private long firstBytes;
    private long firstMs;
    private long printedMs;
    private long furthestBytes;
    private String lastMessage;

    Progress(PrintWriter out, BrokerClock clock) {
        this.out = out;
        this.clock = clock;
    }

    @Override
    public void message(String text) {
        if (!text.equals(lastMessage)) { // Each retry repeats the messages of its attempt.
            out.println(text.endsWith(".") || text.endsWith(":") ? text : text + ".");
        }
        lastMessage = text;
        restart();
    }

    /** The next report begins a new download. */
    void restart() {
        totalBytes = -1;
    }

    @Override
    public void progress(long bytes, long total) {
        long nowMs = clock.monotonicMillis();
        furthestBytes = Math.max(furthestBytes, bytes);
        if (total != totalBytes) {
            totalBytes = total;
            firstBytes = bytes;
            firstMs = nowMs;
            printedMs = nowMs;
        } else if (nowMs - printedMs >= INTERVAL_MS && bytes > firstBytes) {
            printedMs = nowMs;
            double bytesPerSecond = (bytes - firstBytes) * 1000.0 / (nowMs - firstMs);
            out.println(size(bytes) + " of " + size(total) + " (" + bytes * 100 / total + " %), " + size((long) bytesPerSecond) + "/s, "
                    + duration((long) Math.ceil((total - bytes) / bytesPerSecond)) + " left");
        }
    }

    /** Grows only when a download gets further than all before it. */
    long furthestBytes() {
        return furthestBytes;
    }

    static String size(long bytes) {
        if (bytes < 1024) {
            return bytes + " B";
        }
        int unit = Math.min(UNITS.length, (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10);
        return String.format(Locale.ROOT, "%.1f %s", (double) bytes / (1L << 10 * unit), UNITS[unit - 1]);
    }

    static String duration(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3600 ? seconds / 60 + " min " + seconds % 60 + " s" : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }
}
