package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Finds consecutive sound batches in the files that a log {@linkplain LogIntegrity#keep keeps} while it is copied again. Used once. */
final class KeptBatches {

    /** The last batch may exceed it. */
    private static final int MAX_BYTES = 16 << 20;
    private static final int STEP_BYTES = 1 << 20;

    private final SegmentedLog log;
    private final int maxEpoch;
    private int minEpoch;
    private long nextOffset;
    /** The positions of the batches that were found; -1 until there is one. */
    private int start = -1;
    private int end;
    private boolean hasEnded;

    /** The batches are to continue the log, and have at most this leader epoch. */
    KeptBatches(SegmentedLog log, int maxEpoch) {
        this.log = log;
        this.maxEpoch = maxEpoch;
        this.minEpoch = log.latestEpoch().orElse(-1);
        this.nextOffset = log.logEndOffset();
    }

    /** Empty if no kept file has the next batch. */
    ByteBuffer read() throws IOException {
        Disk disk = log.directory().disk();
        String suffix = LogSegment.LOG + LogIntegrity.KEPT;
        List<Long> bases = disk.list(log.path()).stream().map(file -> file.getFileName().toString()).filter(name -> name.endsWith(suffix))
                .map(name -> Long.valueOf(name.replace(suffix, ""))).filter(base -> base <= nextOffset).sorted().toList();
        if (bases.isEmpty()) {
            return ByteBuffer.allocate(0);
        }
        long base = bases.get(bases.size() - 1);
        Path file = LogSegment.file(log.path(), base, suffix);
        try (Disk.Handle handle = disk.open(file, Disk.Mode.READ)) {
            int size = Math.toIntExact(handle.size());
            SegmentCheck check = new SegmentCheck(new SegmentCheck.Rules(base, Long.MAX_VALUE, true, new LeaderEpochs(disk, log.path())), size,
                    this::onSoundBatch);
            for (int checked = 0; checked < size && !hasEnded;) {
                checked += check.advance(handle, STEP_BYTES);
            }
            ByteBuffer batches = ByteBuffer.allocate(start < 0 ? 0 : end - start);
            handle.read(batches, Math.max(start, 0));
            return batches.flip();
        }
    }

    private void onSoundBatch(ByteBuffer buffer, int at, int position, int size) {
        if (hasEnded || BatchHeader.lastOffset(buffer, at) < nextOffset) {
            return;
        }
        int epoch = BatchHeader.leaderEpoch(buffer, at);
        boolean isAdjacent = start < 0 || position == end;
        if (!isAdjacent || BatchHeader.baseOffset(buffer, at) != nextOffset || epoch < minEpoch || epoch > maxEpoch) {
            hasEnded = true;
            return;
        }
        start = start < 0 ? position : start;
        end = position + size;
        minEpoch = epoch;
        nextOffset = BatchHeader.lastOffset(buffer, at) + 1;
        hasEnded = end - start >= MAX_BYTES;
    }
}
