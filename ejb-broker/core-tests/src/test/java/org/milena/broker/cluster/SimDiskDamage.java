package org.milena.broker.cluster;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.utils.internals.Crc32C;
import org.milena.broker.log.SimulatedDisk;

/** Damages the files of simulated brokers, as disks and file systems do. */
final class SimDiskDamage {

    enum Kind { FLIPPED_BIT, ZEROED_BLOCK, STALE_BLOCK, MISPLACED_BLOCK, LOST_FILE, SHORTENED_FILE, READ_ERROR }

    /** Smaller than a real sector, because the simulated files are small. */
    private static final int MAX_BLOCK_BYTES = 256;
    /** In a batch, after its base offset and length. */
    private static final int EPOCH_POSITION = 12;
    private static final int ATTRIBUTES_POSITION = 21;
    private static final int BASE_TIMESTAMP_POSITION = 27;

    /** How often each kind of damage, and damage to each type of file, has happened. */
    final Map<String, Long> counts = new TreeMap<>();

    private final SimCluster cluster;
    private final Random random;
    private final Map<SimNode, SimulatedDisk> earlierDisks = new HashMap<>();

    SimDiskDamage(SimCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random;
    }

    /** Stale blocks come from the disks as they are now. */
    void rememberDisks() {
        cluster.nodes.forEach(node -> earlierDisks.put(node, node.backUp()));
    }

    /** Damages one of the files that pass the test. Each type of file is equally likely, except that segments are the most likely. */
    void damageOne(SimNode node, Predicate<Path> test) {
        Map<String, List<Path>> byType = node.disk().files().stream().filter(SimDiskDamage::isInUse).filter(test)
                .filter(file -> !type(file).equals("reserve")).collect(Collectors.groupingBy(SimDiskDamage::type, TreeMap::new, Collectors.toList()));
        if (!byType.isEmpty()) {
            String type = byType.containsKey("log") && random.nextInt(3) == 0 ? "log" : any(List.copyOf(byType.keySet()));
            damage(node, any(byType.get(type)), any(List.of(Kind.values())));
        }
    }

    /** Flips a bit of a leader epoch. No CRC covers it, and a random position hardly ever hits it. */
    void flipEpoch(SimNode node, String log) {
        changeBatch(node, lastSegment(node, log), "flipped epochs", batch -> batch.putInt(EPOCH_POSITION,
                batch.getInt(EPOCH_POSITION) ^ 1 << random.nextInt(random.nextBoolean() ? 2 : Integer.SIZE)));
    }

    /** Replaces a batch by another valid one, as a misplaced block does that comes from a log with the same layout. */
    void forgeBatch(SimNode node, String log) {
        forgeBatch(node, lastSegment(node, log));
    }

    void forgeBatchInAnySegment(SimNode node, String log) {
        List<Path> segments = segments(node, log);
        forgeBatch(node, segments.isEmpty() ? null : any(segments));
    }

    private static List<Path> segments(SimNode node, String log) {
        return node.disk().files().stream().filter(each -> each.toString().matches(".*/" + log + "/\\d+\\.log")).sorted().toList();
    }

    private static Path lastSegment(SimNode node, String log) {
        return segments(node, log).stream().max(Path::compareTo).orElse(null);
    }

    private void forgeBatch(SimNode node, Path segment) {
        changeBatch(node, segment, "forged batches", batch -> {
            batch.putLong(BASE_TIMESTAMP_POSITION, batch.getLong(BASE_TIMESTAMP_POSITION) - 1);
            batch.putInt(DefaultRecordBatch.CRC_OFFSET, (int) Crc32C.compute(batch, ATTRIBUTES_POSITION, batch.limit() - ATTRIBUTES_POSITION));
        });
    }

    /** Changes one batch of a segment, if there is one. */
    private void changeBatch(SimNode node, Path file, String kind, Consumer<ByteBuffer> change) {
        byte[] bytes = file == null ? new byte[0] : node.disk().content(file);
        ByteBuffer batches = ByteBuffer.wrap(bytes);
        List<ByteBuffer> whole = new ArrayList<>();
        for (int at = 0; at + DefaultRecordBatch.RECORD_BATCH_OVERHEAD <= bytes.length; at += EPOCH_POSITION + batches.getInt(at + Long.BYTES)) {
            int length = batches.getInt(at + Long.BYTES);
            if (length < DefaultRecordBatch.RECORD_BATCH_OVERHEAD - EPOCH_POSITION || length > bytes.length - at - EPOCH_POSITION) {
                break; // Damage among deleted records is not repaired.
            }
            whole.add(batches.slice(at, EPOCH_POSITION + length));
        }
        if (!whole.isEmpty()) {
            ByteBuffer batch = any(whole);
            change.accept(batch);
            cluster.trace(() -> kind + ": offset " + batch.getLong(0) + " in " + file + " of broker " + node.id);
            counts.merge(kind, 1L, Long::sum);
            node.disk().corrupt(file, bytes);
        }
    }

    /** The identity of a directory and the markers of its last stop are no part of a log. */
    private static boolean isInUse(Path file) {
        String name = file.getFileName().toString();
        boolean isOfLog = file.getParent().toString().matches(".*-\\d+") && (!name.endsWith(".deleted") || name.startsWith("milena-"));
        return isOfLog || name.endsWith("-checkpoint") || name.equals("milena-scrub");
    }

    private static String type(Path file) {
        return file.getFileName().toString().replaceFirst("^\\d+\\.", "").replaceFirst("^(milena-manifest|milena-epoch)-.*", "$1-marker");
    }

    void damage(SimNode node, Path file, Kind kind) {
        SimulatedDisk disk = node.disk();
        byte[] bytes = disk.content(file);
        if (bytes.length == 0 && kind != Kind.LOST_FILE) {
            return;
        }
        int from = bytes.length == 0 ? 0 : random.nextInt(random.nextInt(4) == 0 ? Math.min(bytes.length, 24) : bytes.length);
        int to = Math.min(bytes.length, from + 1 + random.nextInt(MAX_BLOCK_BYTES));
        cluster.trace(() -> kind + " at " + from + " to " + to + " of " + bytes.length + " in " + file + " of broker " + node.id);
        counts.merge(kind.name(), 1L, Long::sum);
        counts.merge(type(file), 1L, Long::sum);
        switch (kind) {
            case FLIPPED_BIT -> {
                bytes[from] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                disk.corrupt(file, bytes);
            }
            case ZEROED_BLOCK -> disk.corrupt(file, withBlock(bytes, from, to, new byte[0]));
            case STALE_BLOCK -> {
                SimulatedDisk earlier = earlierDisks.get(node);
                disk.corrupt(file, withBlock(bytes, from, to, earlier.exists(file) ? earlier.content(file) : new byte[0]));
            }
            case MISPLACED_BLOCK -> {
                List<Path> alike = disk.files().stream().filter(other -> isInUse(other) && type(other).equals(type(file))).toList();
                disk.corrupt(file, withBlock(bytes, from, to, disk.content(any(alike))));
            }
            case LOST_FILE -> disk.lose(file);
            case SHORTENED_FILE -> disk.corrupt(file, Arrays.copyOf(bytes, from));
            case READ_ERROR -> disk.makeUnreadable(file, from);
        }
    }

    /** The block comes from the same place of the source, which reads as zeros beyond its end. */
    private static byte[] withBlock(byte[] bytes, int from, int to, byte[] source) {
        System.arraycopy(Arrays.copyOf(source, Math.max(source.length, to)), from, bytes, from, to - from);
        return bytes;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
