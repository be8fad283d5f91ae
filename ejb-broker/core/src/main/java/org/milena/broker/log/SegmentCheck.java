package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One pass over a segment file that checks every batch: its CRC, and its offsets and leader epoch, which the CRC does not cover. After damage it
 * continues at the next sound batch, so it finds all {@link DamagedRange}s. A sector that cannot be read counts as damage. Used by one thread.
 */
final class SegmentCheck {

    private static final int BLOCK_BYTES = 4096;
    /** Further damage extends the last range, which bounds the size of the manifest. */
    private static final int MAX_RANGES = 100;

    /**
     * What the batches of a segment must satisfy.
     *
     * @param isDense whether the segment holds every offset up to {@code endOffset}
     */
    record Rules(long baseOffset, long endOffset, boolean isDense, LeaderEpochs epochs) implements SegmentScanner.Rule {

        @Override
        public String violation(ByteBuffer buffer, int at) {
            long lastOffset = BatchHeader.lastOffset(buffer, at);
            if (lastOffset >= endOffset) {
                return "a batch that ends at offset " + lastOffset + " in a segment that ends before " + endOffset;
            }
            int epoch = BatchHeader.leaderEpoch(buffer, at);
            if (BatchHeader.magic(buffer, at) == 2 && epochs.contradicts(epoch, lastOffset)) {
                return "a batch of leader epoch " + epoch + ", which did not write offset " + lastOffset;
            }
            return null;
        }
    }

    private final Rules rules;
    private final int size;
    private final SegmentScanner.Visitor soundBatches;
    private final List<DamagedRange> damage = new ArrayList<>();
    private int position;
    private long nextOffset;
    private long checksum;
    private boolean isComplete;

    /** @param size the number of bytes that the file should have */
    SegmentCheck(Rules rules, int size, SegmentScanner.Visitor soundBatches) {
        this.rules = rules;
        this.size = size;
        this.soundBatches = soundBatches;
        this.nextOffset = rules.baseOffset();
    }

    /** Checks about {@code maxBytes} more, and returns how many they were. */
    int advance(Disk.Handle file, long maxBytes) throws IOException {
        int start = position;
        int stop = (int) Math.min(size, position + Math.min(maxBytes, Integer.MAX_VALUE));
        SegmentScanner.Source source = (into, from) -> read(file, into, from);
        while (position < stop) {
            SegmentScanner scanner = new SegmentScanner(source, 0, nextOffset, rules.isDense(), rules);
            position = scanner.scan(position, stop, size, this::onSoundBatch);
            nextOffset = scanner.nextOffset();
            if (position < stop) {
                skipDamage(scanner, (int) Math.min(size, file.size()));
            }
        }
        if (position == size && !isComplete) {
            isComplete = true;
            if (rules.isDense() && nextOffset < rules.endOffset()) {
                addDamage(size, rules.endOffset(), "the segment ends at offset " + nextOffset + ", and nothing holds the offsets after it");
            }
        }
        return position - start;
    }

    private void onSoundBatch(ByteBuffer buffer, int at, int batchPosition, int bytes) throws IOException {
        checksum += SegmentChecksums.ofBatch(buffer, at);
        soundBatches.batch(buffer, at, batchPosition, bytes);
    }

    private void skipDamage(SegmentScanner scanner, int fileSize) throws IOException {
        String cause = position >= fileSize ? "the file is missing or too short" : scanner.damage();
        BatchPosition next = damage.size() + 1 < MAX_RANGES ? scanner.nextSoundBatch(position, fileSize) : null;
        if (next == null) {
            addDamage(size, rules.endOffset(), cause);
        } else {
            addDamage(next.position(), next.baseOffset(), cause);
        }
    }

    private void addDamage(int endPosition, long endOffset, String cause) {
        damage.add(new DamagedRange(rules.baseOffset(), position, endPosition, nextOffset, endOffset, cause));
        position = endPosition;
        nextOffset = endOffset;
    }

    /** Reads zeros in place of the blocks that fail. */
    private static int read(Disk.Handle file, ByteBuffer into, long from) throws IOException {
        int start = into.position();
        try {
            return file.read(into, from);
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            into.position(start);
        }
        while (into.hasRemaining()) {
            long blockFrom = from + into.position() - start;
            ByteBuffer block = ByteBuffer.allocate((int) Math.min(into.remaining(), BLOCK_BYTES - blockFrom % BLOCK_BYTES));
            try {
                file.read(block, blockFrom);
            } catch (IOException e) {
                Arrays.fill(block.array(), (byte) 0);
            }
            into.put(block.array());
        }
        return into.position() - start;
    }

    boolean isComplete() {
        return isComplete;
    }

    List<DamagedRange> damage() {
        return damage;
    }

    /** See {@link SegmentChecksums#batches}. */
    long checksum() {
        return checksum;
    }
}
