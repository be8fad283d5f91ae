package org.milena.broker.log;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Brings the producer states to the log end: the newest whole snapshot, and all batches behind it. Those below the log start count as long
 * as they are there, as they did before the start: they may hold the end of a transaction, or the beginning of one that goes on above.
 */
final class ProducerLoader {

    private static final System.Logger LOG = System.getLogger(ProducerLoader.class.getName());

    private final Disk disk;
    private final TopicPartition partition;
    private final Path path;
    private final NavigableMap<Long, LogSegment> segments;
    private final ProducerStates producers;
    private long rebuildFrom = Long.MAX_VALUE;

    ProducerLoader(Disk disk, TopicPartition partition, Path path, NavigableMap<Long, LogSegment> segments, ProducerStates producers) {
        this.disk = disk;
        this.partition = partition;
        this.path = path;
        this.segments = segments;
        this.producers = producers;
    }

    /**
     * @param unscannedEnd batches from here on may not have reached the disk, nor the index of aborted transactions, which is made
     *                     anew; what it says of those below did, and is left as it is. {@link Long#MAX_VALUE} after a clean stop
     * @return the offset of the snapshot that was loaded, or -1
     */
    long load(long end, long unscannedEnd) throws IOException {
        producers.clear();
        rebuildFrom = unscannedEnd;
        Long floorRecovered = segments.floorKey(unscannedEnd);
        Long firstRecovered = unscannedEnd == Long.MAX_VALUE ? null : floorRecovered == null ? segments.firstKey() : floorRecovered;
        if (firstRecovered != null) {
            for (LogSegment segment : segments.tailMap(firstRecovered, true).values()) {
                segment.aborted().truncate(unscannedEnd);
            }
        }
        long snapshot = loadSnapshot(end);
        long from = snapshot < 0 ? segments.firstKey() : snapshot;
        if (from < end) {
            Long floor = segments.floorKey(from);
            for (LogSegment segment : segments.tailMap(floor == null ? segments.firstKey() : floor, true).values()) {
                replay(segment, from, Long.MAX_VALUE, aborted -> {
                    if (aborted.lastOffset() >= rebuildFrom) {
                        segment.aborted().append(aborted);
                    }
                });
            }
        }
        producers.loaded();
        return snapshot;
    }

    /** Returns the producers as of the base offset of a segment, as in a snapshot file. Changes no file. */
    byte[] snapshotAt(long baseOffset) throws IOException {
        loadAt(baseOffset);
        return producers.snapshot();
    }

    /** Derives a segment's transaction index from the batches below {@code endOffset}. Changes no file. */
    List<AbortedTransactions.Entry> abortedIn(LogSegment segment, long endOffset) throws IOException {
        loadAt(segment.baseOffset());
        List<AbortedTransactions.Entry> found = new ArrayList<>();
        replay(segment, segment.baseOffset(), endOffset, found::add);
        return found;
    }

    private void loadAt(long baseOffset) throws IOException {
        long from = 0;
        for (long offset : snapshots(disk, path).stream().filter(each -> each >= segments.firstKey() && each <= baseOffset).toList()) {
            try {
                producers.load(ProducerSnapshots.read(disk, ProducerSnapshots.file(path, offset)));
                from = offset;
                break;
            } catch (ProducerSnapshots.DamagedException | FileNotFoundException e) {
                LOG.log(System.Logger.Level.DEBUG, "Using an older producer snapshot of " + partition, e);
            }
        }
        Long floor = segments.floorKey(from);
        for (LogSegment segment : segments.subMap(floor == null ? from : floor, baseOffset).values()) {
            replay(segment, from, Long.MAX_VALUE, aborted -> { });
        }
    }

    private interface AbortListener {
        void aborted(AbortedTransactions.Entry entry) throws IOException;
    }

    private void replay(LogSegment segment, long from, long endOffset, AbortListener listener) throws IOException {
        DamagedRange damage = segment.damageFrom(from);
        if (damage != null) {
            throw segment.knownDamage(damage);
        }
        int size = segment.size();
        Disk.Handle handle = segment.log().acquire();
        try {
            int position = from <= segment.baseOffset() ? 0 : segment.floorPosition(from);
            Long next = segments.higherKey(segment.baseOffset());
            SegmentScanner scanner = new SegmentScanner(handle::read, from, segment.baseOffset(), false,
                    (b, at) -> next != null && BatchHeader.lastOffset(b, at) >= next ? "a batch beyond the next segment's base offset" : null);
            int end = scanner.scan(position, size, (b, at, p, bytes) -> {
                if (BatchHeader.magic(b, at) == 2 && BatchHeader.baseOffset(b, at) >= from && BatchHeader.baseOffset(b, at) < endOffset) {
                    AbortedTransactions.Entry aborted = producers.apply(b, at);
                    if (aborted != null) {
                        listener.aborted(aborted);
                    }
                }
            });
            if (end < size) {
                throw segment.damaged(end, scanner.damage());
            }
        } finally {
            segment.log().release();
        }
    }

    /**
     * Loads the newest whole snapshot at or below the log end and removes later ones; returns its offset, or -1. A power cut can bring back one from
     * before the first segment. It is removed too, because the markers of its open transactions may have been deleted.
     */
    private long loadSnapshot(long end) throws IOException {
        for (long offset : snapshots(disk, path)) {
            Path file = ProducerSnapshots.file(path, offset);
            if (offset > end || offset < segments.firstKey()) {
                disk.delete(file);
                continue;
            }
            if (offset > Math.max(rebuildFrom, segments.firstKey())) {
                continue;
            }
            try {
                producers.load(ProducerSnapshots.read(disk, file));
                return offset;
            } catch (ProducerSnapshots.DamagedException e) {
                LOG.log(System.Logger.Level.WARNING, "{0}: {1}. The producer state is rebuilt from an older snapshot or from the log", partition,
                        e.getMessage());
                disk.delete(file);
            }
        }
        return -1;
    }

    /** Offsets of the snapshot files, newest first. */
    static List<Long> snapshots(Disk disk, Path path) throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (Path file : disk.list(path)) {
            String name = file.getFileName().toString();
            if (name.endsWith(ProducerSnapshots.SUFFIX)) {
                offsets.add(Long.parseLong(name.substring(0, name.length() - ProducerSnapshots.SUFFIX.length())));
            }
        }
        offsets.sort(Comparator.reverseOrder());
        return offsets;
    }
}
