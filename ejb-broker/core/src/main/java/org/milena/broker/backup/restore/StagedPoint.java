package org.milena.broker.backup.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Decoder;
import org.milena.broker.backup.format.Encoder;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.log.Disk;
import org.milena.broker.remote.Checksums;

/**
 * A standby's file with the records that take its logs from one complete point to the next. The file has the point, and then frames: each the length
 * of a head, the length of the bytes, the head, and the bytes.
 *
 * @param from the point that the logs must have
 */
record StagedPoint(Disk disk, Path file, PointId from, Snapshot point) implements RecordSource {

    private static final String PREFIX = RestoreState.NAME + "-";
    private static final int LENGTHS_BYTES = 2 * Integer.BYTES;

    /** Writes frames. */
    private static final class Output implements Sink {
        private final Disk.Handle handle;
        private long position;

        Output(Disk.Handle handle) {
            this.handle = handle;
        }

        @Override
        public void start(PartitionId partition, ByteBuffer replicaStart) {
            frame(true, new Run(partition, 0, 0, new Extent(0, 0, replicaStart.remaining(), Checksums.of(replicaStart))), replicaStart);
        }

        @Override
        public void records(Run run, ByteBuffer batches) {
            frame(false, run, batches);
        }

        private void frame(boolean isStart, Run run, ByteBuffer bytes) {
            Encoder head = new Encoder().flag(isStart);
            run.write(head);
            frame(head.toBytes(), bytes);
        }

        void frame(byte[] head, ByteBuffer bytes) {
            int length = bytes.remaining();
            try {
                handle.write(ByteBuffer.allocate(LENGTHS_BYTES + head.length).putInt(head.length).putInt(length).put(head).flip(), position);
                handle.write(bytes, position + LENGTHS_BYTES + head.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            position += LENGTHS_BYTES + head.length + length;
        }
    }

    /** @param records writes them to the sink */
    static StagedPoint write(Disk disk, Path directory, PointId from, Snapshot point, Consumer<Sink> records) throws IOException {
        Path file = directory.resolve(PREFIX + from);
        Path temporary = directory.resolve(PREFIX + "download");
        try (Disk.Handle handle = disk.open(temporary, Disk.Mode.CREATE)) {
            handle.truncate(0);
            Output output = new Output(handle);
            Encoder head = new Encoder();
            point.write(head);
            output.frame(head.seal(), ByteBuffer.allocate(0));
            records.accept(output);
            handle.force();
        }
        disk.rename(temporary, file);
        disk.syncDirectory(directory);
        return new StagedPoint(disk, file, from, point);
    }

    /** All files of this kind in a directory, including an unfinished one. */
    static List<Path> files(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream().filter(file -> file.getFileName().toString().startsWith(PREFIX)).toList();
    }

    static List<StagedPoint> readAll(Disk disk, Path directory) throws IOException {
        List<StagedPoint> staged = new ArrayList<>();
        for (Path file : files(disk, directory)) {
            String from = file.getFileName().toString().substring(PREFIX.length());
            if (Character.isDigit(from.charAt(0))) {
                try (Disk.Handle handle = disk.open(file, Disk.Mode.READ)) {
                    byte[] head = read(handle, LENGTHS_BYTES, read(handle, 0, LENGTHS_BYTES).getInt()).array();
                    staged.add(new StagedPoint(disk, file, PointId.parse(from), Snapshot.read(Decoder.unseal("The file " + file, head))));
                }
            }
        }
        return staged;
    }

    private static ByteBuffer read(Disk.Handle handle, long position, int length) throws IOException {
        if (length < 0 || position + length > handle.size()) {
            throw new IOException("A file with a staged point is damaged");
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        handle.read(bytes, position);
        return bytes.flip();
    }

    /** The sink skips what it has. */
    @Override
    public void read(Snapshot target, Map<PartitionId, Long> fromOffsets, long fromNumber, Sink sink) {
        try (Disk.Handle handle = disk.open(file, Disk.Mode.READ)) {
            for (long position = LENGTHS_BYTES + read(handle, 0, LENGTHS_BYTES).getInt(); position < handle.size();) {
                ByteBuffer lengths = read(handle, position, LENGTHS_BYTES);
                ByteBuffer head = read(handle, position + LENGTHS_BYTES, lengths.getInt());
                ByteBuffer bytes = read(handle, position + LENGTHS_BYTES + head.limit(), lengths.getInt());
                position += LENGTHS_BYTES + head.limit() + bytes.limit();
                Decoder in = new Decoder(head.array());
                boolean isStart = in.flag();
                Run run = Run.read(in);
                if (Checksums.of(bytes) != run.extent().checksum()) {
                    throw new IOException("its checksum is wrong");
                }
                if (isStart) {
                    sink.start(run.partition(), bytes);
                } else {
                    sink.records(run, bytes);
                }
            }
        } catch (IOException e) {
            throw new BackupException("The file " + file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
