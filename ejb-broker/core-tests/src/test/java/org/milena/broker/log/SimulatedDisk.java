package org.milena.broker.log;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A disk in memory that may do what real ones do. A power cut keeps of each file what was forced and any number of the writes behind
 * it, the last of these torn at any byte; of each directory the entries that were synced and any number of the changes behind them,
 * in order. A killed process loses nothing but what it was just writing.
 */
public final class SimulatedDisk implements Disk {

    public enum Operation { READ, WRITE, FORCE, TRUNCATE, RENAME, SYNC_DIRECTORY }

    /** Looks at each operation before it happens; may throw, and may block. */
    @FunctionalInterface
    public interface Fault {
        void before(Operation operation, Path file) throws IOException;
    }

    private interface Change {
        void apply();
    }

    private static final class Content {
        byte[] bytes = new byte[0];
        int length;

        void write(byte[] data, int from, long position) {
            int end = (int) position + from;
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, bytes.length * 2));
            }
            System.arraycopy(data, 0, bytes, (int) position, from);
            length = Math.max(length, end);
        }

        void truncate(long size) {
            if (size < length) {
                Arrays.fill(bytes, (int) size, length, (byte) 0);
                length = (int) size;
            }
        }

        void copy(Content other) {
            bytes = other.bytes.clone();
            length = other.length;
        }
    }

    /** A write that is not yet on disk; a truncation has no data. */
    private record Pending(long position, byte[] data) {
        void apply(Content content, int bytes) {
            if (data == null) {
                content.truncate(position);
            } else {
                content.write(data, bytes, position);
            }
        }

        int size() {
            return data == null ? 0 : data.length;
        }
    }

    private final class Inode {
        final long number = inodes++;
        final Content now = new Content();
        final Content durable = new Content();
        final List<Pending> pending = new ArrayList<>();
        /** The position of a byte that cannot be read until it is written again; -1 if there is none. */
        long unreadable = -1;
    }

    private final Map<Path, Inode> files = new TreeMap<>();
    private final Set<Path> directories = new LinkedHashSet<>();
    private final Map<Path, Inode> durableFiles = new HashMap<>();
    private final Map<Path, List<Change>> pendingEntries = new LinkedHashMap<>();
    private final Set<Path> locked = new HashSet<>();
    private final AtomicInteger generation = new AtomicInteger();
    private volatile Fault fault = (operation, file) -> { };
    private volatile long capacity = Long.MAX_VALUE;
    private int forces;
    private long inodes;

    public void fault(Fault next) {
        fault = next;
    }

    /** Bytes that fit in all; writes behind that fail after filling what is left. */
    public synchronized void capacity(long bytes) {
        capacity = bytes;
    }

    synchronized int forces() {
        return forces;
    }

    synchronized long used() {
        return files.values().stream().mapToLong(i -> i.now.length).sum();
    }

    /** The process dies: handles and locks are gone, the page cache stays. */
    public synchronized void kill() {
        generation.incrementAndGet();
        locked.clear();
        fault = (operation, file) -> { };
    }

    public synchronized void powerCut(Random random) {
        kill();
        for (List<Change> changes : pendingEntries.values()) {
            changes.subList(0, random.nextInt(changes.size() + 1)).forEach(Change::apply);
        }
        pendingEntries.clear();
        files.clear();
        files.putAll(durableFiles);
        // Not in the order of their paths, which a seed does not repeat: the names of deleted and stray logs contain a random id.
        for (Inode inode : files.values().stream().distinct().sorted(Comparator.comparingLong(each -> each.number)).toList()) {
            int kept = random.nextInt(inode.pending.size() + 1);
            for (int i = 0; i < kept; i++) {
                Pending p = inode.pending.get(i);
                boolean last = i == kept - 1;
                p.apply(inode.durable, last ? random.nextInt(p.size() + 1) : p.size());
            }
            inode.pending.clear();
            inode.now.copy(inode.durable);
        }
    }

    /** All bytes of all files, to see that nothing was changed. */
    synchronized Map<Path, byte[]> image() {
        Map<Path, byte[]> image = new TreeMap<>();
        files.forEach((path, inode) -> image.put(path, Arrays.copyOf(inode.now.bytes, inode.now.length)));
        return image;
    }

    synchronized void restore(Map<Path, byte[]> image) {
        kill();
        files.clear();
        durableFiles.clear();
        pendingEntries.clear();
        image.forEach((path, bytes) -> {
            Inode inode = new Inode();
            inode.now.write(bytes, bytes.length, 0);
            inode.durable.copy(inode.now);
            files.put(path, inode);
            durableFiles.put(path, inode);
        });
    }

    /** A snapshot of the volume, with everything that was written until now. */
    public synchronized SimulatedDisk copy() {
        SimulatedDisk copy = new SimulatedDisk();
        copy.restore(image());
        copy.directories.addAll(directories);
        return copy;
    }

    /** Replaces one directory by its state in a snapshot, or deletes it if the snapshot has none. */
    public synchronized void restore(Path directory, SimulatedDisk snapshot) {
        Map<Path, byte[]> next = image();
        next.keySet().removeIf(file -> file.startsWith(directory));
        snapshot.image().forEach((file, bytes) -> next.computeIfAbsent(file, absent -> file.startsWith(directory) ? bytes : null));
        restore(next);
        directories.removeIf(each -> each.startsWith(directory));
        snapshot.directories.stream().filter(each -> each.startsWith(directory)).forEach(directories::add);
    }

    synchronized void flipBit(Path file, long position, int bit) {
        Inode inode = files.get(file);
        inode.now.bytes[(int) position] ^= (byte) (1 << bit);
        inode.durable.copy(inode.now);
        inode.pending.clear();
    }

    /** In the order of their paths. */
    public synchronized List<Path> files() {
        return List.copyOf(files.keySet());
    }

    /** Changes a file behind the broker's back, on the disk and in the page cache. */
    public synchronized void corrupt(Path file, byte[] content) {
        Inode inode = files.get(file);
        inode.now.truncate(0);
        inode.now.write(content, content.length, 0);
        inode.durable.copy(inode.now);
        inode.pending.clear();
    }

    /** The file vanishes, as after a file system check. A handle that is open keeps working. */
    public synchronized void lose(Path file) {
        applyChanges(file.getParent());
        files.remove(file);
        durableFiles.remove(file);
    }

    /** A bad sector: reads of this position fail until it is written again. */
    public synchronized void makeUnreadable(Path file, long position) {
        files.get(file).unreadable = position;
    }

    /** The content of a file, also of one that cannot be read. */
    public synchronized byte[] content(Path file) {
        Inode inode = files.get(file);
        return Arrays.copyOf(inode.now.bytes, inode.now.length);
    }

    @Override
    public synchronized Handle open(Path file, Mode mode) throws IOException {
        Inode inode = files.get(file);
        if (inode == null) {
            if (mode != Mode.CREATE) {
                throw new FileNotFoundException(file.toString());
            }
            Inode created = new Inode();
            inode = created;
            files.put(file, created);
            entry(file, () -> durableFiles.put(file, created));
        }
        return new SimulatedHandle(file, inode, generation.get());
    }

    private void entry(Path file, Change change) {
        pendingEntries.computeIfAbsent(file.getParent(), p -> new ArrayList<>()).add(change);
    }

    @Override
    public synchronized List<Path> list(Path directory) {
        List<Path> found = new ArrayList<>();
        files.keySet().stream().filter(f -> f.getParent().equals(directory)).forEach(found::add);
        directories.stream().filter(d -> directory.equals(d.getParent())).forEach(found::add);
        return found;
    }

    @Override
    public synchronized boolean exists(Path path) {
        return files.containsKey(path) || directories.contains(path);
    }

    @Override
    public synchronized boolean isDirectory(Path path) {
        return directories.contains(path);
    }

    @Override
    public synchronized long size(Path file) throws IOException {
        Inode inode = files.get(file);
        if (inode == null) {
            throw new FileNotFoundException(file.toString());
        }
        return inode.now.length;
    }

    @Override
    public long lastModified(Path file) {
        return LogFixture.START_MS;
    }

    /** Directories are durable at once: the tests are about what is in them. */
    @Override
    public synchronized void createDirectories(Path directory) {
        for (Path p = directory; p != null; p = p.getParent()) {
            directories.add(p);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        fault.before(Operation.RENAME, from);
        synchronized (this) {
            if (directories.remove(from)) { // durable at once, as its making is
                directories.add(to);
                applyChanges(from);
                for (Map<Path, Inode> all : List.of(files, durableFiles)) {
                    for (Path file : List.copyOf(all.keySet())) {
                        if (file.startsWith(from)) {
                            all.put(to.resolve(from.relativize(file)), all.remove(file));
                        }
                    }
                }
            } else if (files.containsKey(from)) {
                move(from, to);
            } else {
                throw new FileNotFoundException(from.toString());
            }
        }
    }

    private void move(Path from, Path to) {
        Inode inode = files.remove(from);
        files.put(to, inode);
        entry(from, () -> {
            durableFiles.remove(from);
            durableFiles.put(to, inode);
        });
    }

    @Override
    public synchronized void delete(Path path) {
        directories.remove(path);
        if (files.remove(path) != null) {
            entry(path, () -> durableFiles.remove(path));
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        fault.before(Operation.SYNC_DIRECTORY, directory);
        applyChanges(directory);
    }

    private synchronized void applyChanges(Path directory) {
        List<Change> changes = pendingEntries.remove(directory);
        if (changes != null) {
            changes.forEach(Change::apply);
        }
    }

    @Override
    public synchronized long usableSpace(Path directory) {
        return capacity - used();
    }

    @Override
    public synchronized Closeable lock(Path file) throws IOException {
        if (!locked.add(file)) {
            throw new IOException("Another broker is using " + file.getParent());
        }
        int mine = generation.get();
        return () -> {
            synchronized (this) {
                if (mine == generation.get()) {
                    locked.remove(file);
                }
            }
        };
    }

    private final class SimulatedHandle implements Handle {
        private final Path file;
        private final Inode inode;
        private final int born;

        SimulatedHandle(Path file, Inode inode, int born) {
            this.file = file;
            this.inode = inode;
            this.born = born;
        }

        private void begin(Operation operation) throws IOException {
            fault.before(operation, file);
            if (born != generation.get()) {
                throw new IOException("The process that opened " + file + " is dead");
            }
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            begin(Operation.READ);
            synchronized (SimulatedDisk.this) {
                int bytes = (int) Math.max(0, Math.min(into.remaining(), inode.now.length - position));
                if (inode.unreadable >= position && inode.unreadable < position + bytes) {
                    throw new IOException("Input/output error");
                }
                into.put(inode.now.bytes, bytes == 0 ? 0 : (int) position, bytes);
                return bytes;
            }
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            begin(Operation.WRITE);
            synchronized (SimulatedDisk.this) {
                long growth = Math.max(0, position + from.remaining() - inode.now.length);
                long missing = capacity == Long.MAX_VALUE ? 0 : Math.max(0, used() + growth - capacity);
                byte[] data = new byte[(int) Math.max(0, from.remaining() - missing)];
                from.get(data);
                if (inode.unreadable >= position && inode.unreadable < position + data.length) {
                    inode.unreadable = -1;
                }
                inode.now.write(data, data.length, position);
                inode.pending.add(new Pending(position, data));
                if (missing > 0) {
                    throw new FullException("No space left on device", null);
                }
            }
        }

        @Override
        public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate((int) length);
            read(bytes, position);
            return target.write(bytes.flip());
        }

        @Override
        public void force() throws IOException {
            begin(Operation.FORCE);
            synchronized (SimulatedDisk.this) {
                forces++;
                inode.pending.clear();
                inode.durable.copy(inode.now);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            begin(Operation.TRUNCATE);
            synchronized (SimulatedDisk.this) {
                inode.unreadable = inode.unreadable >= size ? -1 : inode.unreadable;
                inode.now.truncate(size);
                inode.pending.add(new Pending(size, null));
            }
        }

        @Override
        public synchronized long size() {
            return inode.now.length;
        }

        @Override
        public void close() {
            // Nothing to give back.
        }
    }
}
