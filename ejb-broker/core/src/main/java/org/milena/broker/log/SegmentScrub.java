package org.milena.broker.log;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The scrub of one segment of an open log. It checks the batches without a lock, and derives the indexes from them. At the end it records the
 * damaged ranges, replaces the indexes that do not match their checksums, and adds the checksums that a segment of an earlier release lacks. The
 * result is dropped if the segment was truncated or removed meanwhile. Used by one thread.
 */
final class SegmentScrub {

    private static final System.Logger LOG = System.getLogger(SegmentScrub.class.getName());

    private final SegmentedLog log;
    private final LogSegment segment;
    private final int truncations;
    private final int size;
    /** The checksum of the first {@link #size} bytes. */
    private final long written;
    private final SegmentCheck.Rules rules;
    private final SegmentCheck check;
    private final boolean isClosed;
    /** Collects the indexes in memory; it has no files. */
    private final LogSegment derived;
    private final Set<Long> openProducers = new HashSet<>();
    /** The offsets of the markers that the transaction index must list. */
    private final List<Long> abortMarkers = new ArrayList<>();
    private final PrefixChecksums prefixes = new PrefixChecksums();
    private boolean isDone;

    /** The log's locks are held. */
    SegmentScrub(SegmentedLog log, LogSegment segment) {
        this.log = log;
        this.segment = segment;
        this.truncations = segment.truncations();
        this.size = segment.size();
        this.written = segment.checksum();
        this.rules = log.integrity().rules(segment);
        this.check = new SegmentCheck(rules, size, this::onSoundBatch);
        this.isClosed = !segment.offsets().inMemory();
        this.derived = new LogSegment(log.directory().files(), log.path(), segment.baseOffset(), true, 0);
    }

    boolean isDone() {
        return isDone;
    }

    /** Reads about {@code maxBytes}, and returns how many they were. */
    long advance(long maxBytes) throws IOException {
        if (!isCurrent()) {
            isDone = true;
            return 0;
        }
        int bytes;
        Disk.Handle file = open();
        try {
            bytes = check.advance(file, maxBytes);
        } finally {
            segment.log().release();
        }
        if (check.isComplete()) {
            isDone = true;
            log.maintain(this::finish);
        }
        return bytes;
    }

    /** A file that has vanished is created empty, so that a repair can fill it. */
    private Disk.Handle open() throws IOException {
        if (!log.directory().disk().exists(segment.log().path())) {
            segment.log().close(); // An open file outlives its name, but not the process.
        }
        try {
            return segment.log().acquire();
        } catch (FileNotFoundException e) {
            return log.maintain(() -> isCurrent() ? segment.log().create() : segment.log().acquire());
        }
    }

    boolean isCurrent() {
        return log.isOpen() && log.has(segment) && segment.truncations() == truncations;
    }

    private void onSoundBatch(ByteBuffer buffer, int at, int position, int bytes) {
        long lastOffset = BatchHeader.lastOffset(buffer, at);
        prefixes.add(position + bytes, check.checksum());
        if (isClosed) {
            derived.index(buffer, at, position, log.config().indexIntervalBytes());
        }
        if (BatchHeader.magic(buffer, at) < 2 || !BatchHeader.transactional(buffer, at) || BatchHeader.recordCount(buffer, at) == 0) {
            return;
        }
        long producerId = BatchHeader.producerId(buffer, at);
        if (!BatchHeader.control(buffer, at)) {
            openProducers.add(producerId);
        } else if (openProducers.remove(producerId) && ProducerStates.isAbort(buffer, at)) {
            abortMarkers.add(lastOffset);
        }
    }

    private Void finish() throws IOException {
        if (!isCurrent() || Thread.currentThread().isInterrupted()) { // An interrupt makes reads fail.
            return null;
        }
        List<DamagedRange> damage = damage();
        if (isClosed) {
            checkIndexes(damage.isEmpty());
        }
        log.integrity().record(segment, damage);
        if (damage.isEmpty()) { // else the next check does it, after the repair
            segment.prefixes().complete(prefixes);
            checkTransactionIndex();
        }
        return null;
    }

    private List<DamagedRange> damage() {
        if (!check.damage().isEmpty()) {
            return check.damage();
        }
        if (isClosed && segment.checksum() == SegmentChecksums.UNKNOWN) {
            segment.setChecksum(check.checksum());
        }
        if (written == SegmentChecksums.UNKNOWN || written == check.checksum()) {
            return List.of();
        }
        return List.of(new DamagedRange(segment.baseOffset(), 0, size, segment.baseOffset(), rules.endOffset(),
                "its batches are valid, but not those that were written"));
    }

    /** Indexes that lack the entries of a damaged range still lead to all other records, and are completed after the repair. */
    private void checkIndexes(boolean hasAllBatches) throws IOException {
        derived.seal();
        boolean wasRepaired = hasAllBatches && !segment.damage().isEmpty();
        if (hasAllBatches) {
            segment.setMaxTimestamp(derived.maxTimestamp(), derived.offsetOfMaxTimestamp());
        }
        checkIndex(segment.offsets(), derived.offsets(), wasRepaired);
        checkIndex(segment.times(), derived.times(), wasRepaired);
    }

    private void checkIndex(IndexTable index, IndexTable sound, boolean wasRepaired) throws IOException {
        if (index.checksum() == null) {
            index.adoptOrReplace(sound);
        } else if (!index.matchesFile()) {
            index.replace(sound);
            onRebuilt(index.file());
        } else if (wasRepaired) {
            index.adoptOrReplace(sound);
        }
    }

    private void checkTransactionIndex() throws IOException {
        AbortedTransactions index = segment.aborted();
        if (index.matchesFile() && listsAllMarkers(index)) {
            return;
        }
        try {
            List<AbortedTransactions.Entry> found = log.producerLoader().abortedIn(segment, rules.endOffset());
            log.exclusively(() -> {
                index.replace(found, rules.endOffset());
                return null;
            });
            onRebuilt(index.file());
        } catch (DamagedLogException e) { // of an earlier segment, whose check is due now; a reader of this index asks for another
            LOG.log(Level.DEBUG, "{0} cannot be rebuilt yet: {1}", index.file(), e.getMessage());
        }
    }

    private boolean listsAllMarkers(AbortedTransactions index) throws IOException {
        try {
            return index.entries().stream().map(AbortedTransactions.Entry::lastOffset).collect(Collectors.toSet()).containsAll(abortMarkers);
        } catch (DamagedLogException e) {
            return false;
        }
    }

    private void onRebuilt(LogFile file) {
        log.directory().damage().onFileRebuilt(file.path());
    }
}
