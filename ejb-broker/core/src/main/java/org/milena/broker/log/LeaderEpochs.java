package org.milena.broker.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.milena.broker.log.PartitionLog.EpochEnd;

/**
 * Which leader epoch starts at which offset (KIP-101, KIP-279), with its file {@code leader-epoch-checkpoint}. Changed under the
 * log's lock, read without. The file may lag behind: what it lacks lies above the recovery point and is found again in the batches.
 */
final class LeaderEpochs {

    static final String FILE = "leader-epoch-checkpoint";
    private static final String NOTE_PREFIX = "milena-epoch-";
    private static final Pattern NOTE = Pattern.compile(NOTE_PREFIX + "\\d{1,9}" + Pattern.quote(LogNames.DELETED));

    private record History(int[] epochs, long[] starts) {
        int size() {
            return epochs.length;
        }

        /** This one itself if the epoch is no newer one. */
        History with(int epoch, long start) {
            int n = size();
            if (epoch < 0 || n > 0 && epoch <= epochs[n - 1]) {
                return this;
            }
            // A start at or behind the new one belongs to an epoch that left no record.
            while (n > 0 && starts[n - 1] >= start) {
                n--;
            }
            History longer = new History(Arrays.copyOf(epochs, n + 1), Arrays.copyOf(starts, n + 1));
            longer.epochs[n] = epoch;
            longer.starts[n] = start;
            return longer;
        }

        History slice(int from, int to) {
            return new History(Arrays.copyOfRange(epochs, from, to), Arrays.copyOfRange(starts, from, to));
        }
    }

    private volatile Disk disk;
    private volatile Path file;
    private volatile History history = new History(new int[0], new long[0]);
    private volatile boolean dirty;
    private volatile long exactFrom;
    /** The epoch in the name of the {@linkplain #noteLatest note}; 0 if there is none. */
    private volatile int noted;

    LeaderEpochs(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve(FILE);
    }

    /** @throws IOException also for a file that makes no sense */
    void load() throws IOException {
        if (!disk.exists(file)) {
            return;
        }
        byte[] bytes = disk.readAll(file);
        if (bytes.length == 0) {
            // Kafka creates the file with the log and writes it with the first epoch
            return;
        }
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n");
        try {
            if (!lines[0].trim().equals("0")) {
                throw new IOException("Unknown version " + lines[0].trim() + " of " + file);
            }
            int count = Math.min(Integer.parseInt(lines[1].trim()), lines.length); // A damaged count must not exhaust the memory.
            int[] epochs = new int[count];
            long[] starts = new long[count];
            for (int i = 0; i < count; i++) {
                String[] fields = lines[i + 2].trim().split("\\s+");
                epochs[i] = Integer.parseInt(fields[0]);
                starts[i] = Long.parseLong(fields[1]);
            }
            history = new History(epochs, starts);
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IOException("Malformed " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Loads the file if it agrees with the manifest, which it may be ahead of, and otherwise takes the manifest's epochs.
     *
     * @return false if the file is missing or damaged
     */
    boolean load(LogManifest manifest, long logStartOffset) {
        exactFrom = manifest.exactEpochsFrom();
        long end = manifest.endOffset();
        boolean isSound;
        try {
            load();
            isSound = snapshot().slice(logStartOffset, end).equals(manifest.epochs().slice(logStartOffset, end)) && ascends();
        } catch (IOException | NegativeArraySizeException e) {
            isSound = false;
        }
        if (!isSound) {
            replace(manifest.epochs());
        }
        return isSound;
    }

    private boolean ascends() {
        History h = history;
        return IntStream.range(1, h.size()).allMatch(i -> h.epochs[i] > h.epochs[i - 1] && h.starts[i] > h.starts[i - 1]);
    }

    /** Notes that {@code epoch} wrote the offsets of a batch; older or equal epochs add no entry. */
    void assign(int epoch, long offset, long lastOffset) {
        History h = history;
        History next = h.with(epoch, offset);
        if (next != h) {
            history = next;
            dirty = true;
        } else if (h.size() == 0 || epoch != h.epochs[h.size() - 1]) {
            exactFrom = Math.max(exactFrom, lastOffset + 1);
        }
    }

    /**
     * Keeps the latest epoch in the name of an empty file, which survives a kill and needs no fsync. No CRC covers a batch's epoch, so after a crash
     * only this tells a new one from a flipped bit.
     */
    void noteLatest() throws IOException {
        int latest = latest().orElse(0);
        if (latest <= noted) {
            return;
        }
        try {
            disk.open(note(latest), Disk.Mode.CREATE).close();
        } catch (Disk.FullException e) { // The append has succeeded, and the next one tries again.
            return;
        }
        if (noted > 0) {
            disk.delete(note(noted));
        }
        noted = latest;
    }

    private Path note(int epoch) {
        return file.resolveSibling(NOTE_PREFIX + epoch + LogNames.DELETED);
    }

    /** Returns the epoch of the highest note among these file names, or 0. */
    int loadNote(Collection<String> names) {
        noted = names.stream().filter(name -> name.startsWith(NOTE_PREFIX) && NOTE.matcher(name).matches())
                .mapToInt(name -> Integer.parseInt(name.replaceAll("\\D", ""))).max().orElse(0);
        return noted;
    }

    boolean isNote(Path other) {
        return other.equals(note(noted));
    }

    /**
     * From this offset on, every batch has the epoch that the history names. Below it lie the records of an earlier release, whose file had no
     * checksum, and batches without an epoch or with a falling one.
     */
    long exactFrom() {
        return exactFrom;
    }

    void setExactFrom(long offset) {
        exactFrom = offset;
    }

    /** Whether the batch that ends at this offset cannot have this epoch. */
    boolean contradicts(int epoch, long lastOffset) {
        return lastOffset >= exactFrom && epochFor(lastOffset).orElse(epoch) != epoch;
    }

    OptionalInt latest() {
        History h = history;
        return h.size() == 0 ? OptionalInt.empty() : OptionalInt.of(h.epochs[h.size() - 1]);
    }

    /** Answers as Kafka does, which notes the current epoch when it begins and not with its first record. */
    EpochEnd endOffsetFor(int epoch, int current, long logEndOffset) {
        History h = history.with(current, logEndOffset);
        int n = h.size();
        if (n == 0 || epoch < 0 || epoch > h.epochs[n - 1]) {
            return EpochEnd.UNKNOWN;
        }
        if (epoch == h.epochs[n - 1]) {
            return new EpochEnd(epoch, logEndOffset);
        }
        int i = Arrays.binarySearch(h.epochs, epoch);
        int floor = i >= 0 ? i : -i - 2;
        return new EpochEnd(floor < 0 ? epoch : h.epochs[floor], h.starts[floor + 1]);
    }

    OptionalInt epochFor(long offset) {
        History h = history;
        int i = Arrays.binarySearch(h.starts, offset);
        int floor = i >= 0 ? i : -i - 2;
        return floor < 0 ? OptionalInt.empty() : OptionalInt.of(h.epochs[floor]);
    }

    /** Forgets epochs that start at or behind {@code endOffset}. */
    void truncateFromEnd(long endOffset) {
        History h = history;
        int n = h.size();
        while (n > 0 && h.starts[n - 1] >= endOffset) {
            n--;
        }
        if (n < h.size()) {
            history = h.slice(0, n);
            dirty = true;
        }
    }

    /** Forgets epochs that ended before {@code startOffset}; the one at it starts there now. */
    void truncateFromStart(long startOffset) {
        History h = history;
        int first = 0;
        while (first + 1 < h.size() && h.starts[first + 1] <= startOffset) {
            first++;
        }
        if (h.size() > 0 && h.starts[first] < startOffset) {
            History shorter = h.slice(first, h.size());
            shorter.starts[0] = startOffset;
            history = shorter;
            dirty = true;
        }
    }

    EpochHistory snapshot() {
        History h = history;
        return new EpochHistory(IntStream.range(0, h.size()).mapToObj(i -> new EpochHistory.Entry(h.epochs[i], h.starts[i])).toList());
    }

    void replace(EpochHistory next) {
        history = new History(next.entries().stream().mapToInt(EpochHistory.Entry::epoch).toArray(),
                next.entries().stream().mapToLong(EpochHistory.Entry::startOffset).toArray());
        dirty = true;
    }

    /** The content of the file for the current history. */
    byte[] bytes() {
        History h = history;
        StringBuilder text = new StringBuilder("0\n").append(h.size()).append('\n');
        for (int i = 0; i < h.size(); i++) {
            text.append(h.epochs[i]).append(' ').append(h.starts[i]).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    synchronized void movedTo(Disk newDisk, Path directory) {
        disk = newDisk;
        file = directory.resolve(FILE);
        noted = 0;
    }

    /** One at a time: a checkpoint may be under way when the log is closed. */
    synchronized void write(boolean durable) throws IOException {
        if (!dirty) {
            return;
        }
        dirty = false;
        try {
            disk.replace(file, bytes(), durable);
        } catch (IOException e) {
            dirty = true;
            throw e;
        }
    }
}
