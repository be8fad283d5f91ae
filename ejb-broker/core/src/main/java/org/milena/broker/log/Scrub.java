package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.time.BrokerClock;

/**
 * Reads all logs of one directory again and again, to find damage that no reader has met. A <em>pass</em> visits the logs in the order of their
 * names. Its position is stored in the directory, so that a broker which restarts often still reaches every segment. Segments in which a reader has
 * met damage come first, and are not throttled. Those that a follower waits for come next.
 *
 * <p>One thread calls {@link #step} about once a second. Any thread may call {@link #ageMs}, {@link #overdueMs} and {@link #request}.
 */
public final class Scrub {

    static final String FILE = "milena-scrub";

    private static final System.Logger LOG = System.getLogger(Scrub.class.getName());

    private static final long MIN_BYTES_PER_SECOND = 4 << 20;
    /** For requested segments. It bounds the delay of the thread's other work. */
    private static final long REQUESTED_BYTES_PER_STEP = 256 << 20;
    /** What opening a segment and its indexes counts as, so that thousands of small logs are throttled too. */
    private static final long BYTES_PER_SEGMENT = 32 << 10;
    /** A small directory is not read more often than this. */
    private static final long MIN_PERIOD_MS = TimeUnit.HOURS.toMillis(1);
    /** The first pass waits until the broker has started. */
    private static final int STEPS_BEFORE_FIRST_PASS = 10;
    private static final int STEPS_BETWEEN_SAVES = 60;
    /** A segment may be read first in one pass and last in the next, so a pass takes half of the interval at most. */
    private static final int PASSES_PER_INTERVAL = 2;
    /** The beginnings of the last complete pass and of the current one, and the log and the offset that the current one has reached. */
    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\S*) (\\d{1,18})\n");

    private record Request(SegmentedLog log, LogSegment segment) {
    }

    private final FileLogDirectory directory;
    private final Supplier<List<SegmentedLog>> logs;
    private final BrokerClock clock;
    private final Deque<SegmentedLog> pending = new ArrayDeque<>();
    /** In the order of their arrival. Guarded by itself. */
    private final Set<Request> requests = new LinkedHashSet<>();
    /** The scrub of the first request; null before it has begun. */
    private SegmentScrub requested;
    /** The scrub of the first pending log's current segment; null between segments. */
    private SegmentScrub current;
    private long nextOffset;
    private long passBytes;
    private long passBeganMs;
    /** On the monotonic clock; null until this process has begun a pass at the first log. */
    private Long passBeganMonotonicMs;
    private long steps;
    private volatile long checkedSinceMs;
    private volatile long latestIntervalMs;
    private volatile boolean hasCompletedPass;

    Scrub(FileLogDirectory directory, Supplier<List<SegmentedLog>> logs, BrokerClock clock) {
        this.directory = directory;
        this.logs = logs;
        this.clock = clock;
        this.checkedSinceMs = clock.millis();
    }

    /** The time within which every segment was read or written. Before the first complete pass, it counts from the first start. */
    public long ageMs() {
        return Math.max(0, clock.confirmed(clock.millis()) - checkedSinceMs);
    }

    /** How far the age exceeds the configured interval; 0 if it does not, or the scrub is off. */
    public long overdueMs() {
        long intervalMs = latestIntervalMs;
        return intervalMs == 0 ? 0 : Math.max(0, ageMs() - intervalMs);
    }

    /** Whether this process has completed a pass that began at or after this time. */
    public boolean hasCompletedPassSince(long timeMs) {
        return hasCompletedPass && checkedSinceMs >= timeMs;
    }

    /** @param intervalMs the time within which every segment is to be read; 0 to check only what readers have found */
    public void step(long intervalMs) {
        latestIntervalMs = intervalMs;
        try {
            if (directory.files().takeSuspicion()) {
                sortedLogs().forEach(log -> log.integrity().checkSuspects());
            }
            serveRequests();
            if (intervalMs > 0 && ++steps >= STEPS_BEFORE_FIRST_PASS) {
                continuePass(intervalMs);
            }
        } catch (KafkaStorageException e) { // The directory has logged that it is full or offline, or the log was deleted.
            directory.files().suspect();
            current = null;
            finishRequest();
            LOG.log(Level.DEBUG, "The scrub of {0} pauses: {1}", directory.path(), e.getMessage());
        }
    }

    /** Has a segment read out of turn, also if the scrub is off. The caller repeats this for as long as it waits. */
    void request(SegmentedLog log, LogSegment segment) {
        synchronized (requests) {
            requests.add(new Request(log, segment));
        }
    }

    private void serveRequests() {
        long budget = REQUESTED_BYTES_PER_STEP;
        for (Request first = firstRequest(); first != null && budget > 0; first = firstRequest()) {
            if (requested == null) {
                requested = first.log().integrity().scrub(first.segment());
            }
            budget -= first.log().integrity().advance(requested, budget) + BYTES_PER_SEGMENT;
            if (requested.isDone()) {
                finishRequest();
            }
        }
    }

    private Request firstRequest() {
        synchronized (requests) {
            return requests.stream().findFirst().orElse(null);
        }
    }

    private void finishRequest() {
        requested = null;
        synchronized (requests) {
            requests.remove(firstRequest());
        }
    }

    private List<SegmentedLog> sortedLogs() {
        return logs.get().stream().sorted(Comparator.comparing(Scrub::name)).toList();
    }

    private static String name(SegmentedLog log) {
        return log.topicPartition().toString();
    }

    private void continuePass(long intervalMs) {
        long passMs = Math.max(1, intervalMs / PASSES_PER_INTERVAL);
        if (steps == STEPS_BEFORE_FIRST_PASS) {
            resume();
        }
        if (pending.isEmpty()) {
            if (passBeganMonotonicMs != null && clock.monotonicMillis() - passBeganMonotonicMs < Math.min(passMs, MIN_PERIOD_MS)) {
                return;
            }
            beginPass("", 0, clock.confirmed(clock.millis()));
            passBeganMonotonicMs = clock.monotonicMillis();
        }
        long budget = Math.max(MIN_BYTES_PER_SECOND, passBytes * 1_000 / passMs);
        while (budget > 0 && !pending.isEmpty()) {
            budget -= advance(pending.getFirst(), budget);
        }
        if (pending.isEmpty()) {
            checkedSinceMs = passBeganMs;
            hasCompletedPass = true;
            LOG.log(Level.DEBUG, "The scrub of {0} has finished a pass", directory.path());
        }
        if (pending.isEmpty() || steps % STEPS_BETWEEN_SAVES == 0) {
            save();
        }
    }

    private void beginPass(String firstLog, long firstOffset, long beganMs) {
        List<SegmentedLog> all = sortedLogs();
        all.stream().filter(log -> name(log).compareTo(firstLog) >= 0).forEach(pending::add);
        passBytes = all.stream().mapToLong(log -> log.size() + log.segments().size() * BYTES_PER_SEGMENT).sum();
        nextOffset = !pending.isEmpty() && name(pending.getFirst()).equals(firstLog) ? firstOffset : 0;
        passBeganMs = beganMs;
    }

    /** Returns the bytes that this has cost. */
    private long advance(SegmentedLog log, long maxBytes) {
        if (current == null) {
            LogSegment segment = log.isOpen() ? log.segmentsFrom(nextOffset).stream().findFirst().orElse(null) : null;
            if (segment == null) {
                pending.removeFirst();
                nextOffset = 0;
                log.integrity().checkManifest();
                return 0;
            }
            nextOffset = segment.baseOffset();
            if (segment.size() == 0 && segment == log.active()) {
                nextOffset++;
                return 0;
            }
            current = log.integrity().scrub(segment);
        }
        long bytes = log.integrity().advance(current, maxBytes);
        if (current.isDone()) {
            current = null;
            nextOffset++;
            return bytes + BYTES_PER_SEGMENT;
        }
        return bytes;
    }

    /** A file that cannot be read costs only the position. */
    private void resume() {
        Path file = directory.path().resolve(FILE);
        try {
            String text = directory.disk().exists(file) ? new String(directory.disk().readAll(file), StandardCharsets.UTF_8) : "";
            Matcher content = CONTENT.matcher(text);
            if (!content.matches()) {
                return;
            }
            checkedSinceMs = Math.min(clock.millis(), Long.parseLong(content.group(1)));
            if (!content.group(3).isEmpty()) {
                beginPass(content.group(3), Long.parseLong(content.group(4)), Math.min(clock.millis(), Long.parseLong(content.group(2))));
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The scrub starts at the first log, because " + file + " cannot be read", e);
        }
    }

    private void save() {
        String text = checkedSinceMs + " " + passBeganMs + " " + (pending.isEmpty() ? "" : name(pending.getFirst())) + " " + nextOffset + "\n";
        try {
            directory.disk().replace(directory.path().resolve(FILE), text.getBytes(StandardCharsets.UTF_8), false);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The position of the scrub of " + directory.path() + " is not saved", e);
        }
    }
}
