package org.milena.broker.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.remote.Checksums;
import org.milena.broker.remote.Slots;

/**
 * Collects what a leader uploads for one point, and gives each piece its place in a pack. A piece keeps its segment file open, so retention and
 * compaction can go on. One thread adds the pieces, and then starts the upload.
 */
final class Packs {

    /** Bytes in memory, or a range of a segment. */
    static final class Piece {
        private final int length;
        private final int checksum;
        private final byte[] bytes;
        private final LogRead read;

        private Piece(ByteBuffer content, LogRead read) {
            this.length = content.limit();
            this.checksum = Checksums.of(content);
            this.bytes = read == null ? Arrays.copyOf(content.array(), length) : null;
            this.read = read;
        }

        /** The file has other bytes if a new leader has truncated it. */
        private synchronized InputStream open(ReadBuffer buffer) throws IOException {
            ByteBuffer content = read == null ? ByteBuffer.wrap(bytes) : buffer.contentOf(read);
            if (read != null && Checksums.of(content) != checksum) {
                throw new IOException("A log was truncated during its upload");
            }
            return new ByteArrayInputStream(content.array(), 0, length);
        }

        private synchronized void release() {
            if (read != null) {
                read.release();
            }
        }
    }

    /** The pieces of one object. */
    private final class Pack implements ObjectContent {
        private final long id = RANDOM.nextLong();
        private final List<Piece> pieces = new ArrayList<>();
        private int length;

        @Override
        public long length() {
            return length;
        }

        @Override
        public boolean isLarge() {
            return true;
        }

        @Override
        public InputStream open() {
            Iterator<Piece> remaining = pieces.iterator();
            return new InputStream() {
                private final ReadBuffer buffer = new ReadBuffer();
                private InputStream current = InputStream.nullInputStream();

                @Override
                public int read() throws IOException {
                    return filled().read();
                }

                @Override
                public int read(byte[] into, int offset, int count) throws IOException {
                    int bytes = filled().read(into, offset, count);
                    pace.account(Math.max(0, bytes));
                    return bytes;
                }

                private InputStream filled() throws IOException {
                    while (current.available() == 0 && remaining.hasNext()) {
                        current = remaining.next().open(buffer);
                    }
                    return current;
                }
            };
        }
    }

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int CONCURRENT_UPLOADS = 4;
    /** Smaller pieces stay in memory, up to a total, so that thousands of quiet partitions keep no file open. */
    private static final int SMALL_PIECE_BYTES = 16 << 10;
    private static final int MEMORY_BYTES = 16 << 20;

    private final BackupSizes sizes;
    private final int maxOpenFiles;
    private final Pace pace;
    private final List<Pack> packs = new ArrayList<>();
    private final List<Piece> pieces = new ArrayList<>();
    private final Set<PartitionLog> openLogs = new HashSet<>();
    private final ReadBuffer buffer = new ReadBuffer();
    private final AtomicLong totalBytes = new AtomicLong();
    private long bytesInMemory;

    Packs(BackupSizes sizes, int maxOpenFiles, Pace pace) {
        this.sizes = sizes;
        this.maxOpenFiles = maxOpenFiles;
        this.pace = pace;
    }

    /** The result is valid until the next call. */
    ByteBuffer contentOf(LogRead read) throws IOException {
        pace.account(read.sizeInBytes());
        return buffer.contentOf(read);
    }

    /** Whether the round has as much as it uploads. */
    boolean isFull() {
        return totalBytes.get() >= sizes.roundBytes() || openLogs.size() > maxOpenFiles;
    }

    /** Takes the read over. The piece is uploaded only if it is {@linkplain #place placed}. */
    Piece keep(PartitionLog log, LogRead read, ByteBuffer content) {
        boolean staysInMemory = content.limit() <= SMALL_PIECE_BYTES && bytesInMemory < MEMORY_BYTES;
        if (staysInMemory) {
            read.release();
            bytesInMemory += content.limit();
        } else {
            openLogs.add(log);
        }
        totalBytes.addAndGet(content.limit());
        Piece piece = new Piece(content, staysInMemory ? null : read);
        pieces.add(piece);
        return piece;
    }

    Extent place(byte[] content) {
        return place(new Piece(ByteBuffer.wrap(content), null));
    }

    Extent place(Piece piece) {
        if (packs.isEmpty() || (long) packs.get(packs.size() - 1).length + piece.length > sizes.packBytes()) {
            packs.add(new Pack());
        }
        Pack pack = packs.get(packs.size() - 1);
        Extent extent = new Extent(pack.id, pack.length, piece.length, piece.checksum);
        pack.pieces.add(piece);
        pack.length += piece.length;
        return extent;
    }

    /** After a failure, no further pack is begun. */
    CompletableFuture<Void> upload(BackupEnvironment environment, ChainId chain) {
        Slots slots = new Slots(CONCURRENT_UPLOADS, environment.scheduler());
        AtomicBoolean hasFailed = new AtomicBoolean();
        return BackupEnvironment.all(packs.stream().map(pack -> slots.run(() -> hasFailed.get() ? CompletableFuture.<Void>completedFuture(null)
                : environment.bucket().createPack(chain, pack.id, pack).whenComplete((done, error) -> hasFailed.compareAndSet(false, error != null))))
                .toList());
    }

    /** May wait for a read from the disk. */
    void release() {
        pieces.forEach(Piece::release);
    }
}
