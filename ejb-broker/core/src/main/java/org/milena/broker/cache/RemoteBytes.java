package org.milena.broker.cache;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.milena.broker.log.LentBytes;

/** The bytes of a remote chunk, on the heap or in a store. Any thread may read them. */
sealed interface RemoteBytes permits RemoteBytes.OnHeap, RemoteBytes.InStore {

    /** Infinispan copies a whole value for each read, so a chunk is kept in pieces of this size. No piece is a humongous object for G1. */
    int PIECE_BYTES = 128 << 10;

    /** Returns null if some of these bytes are lost. */
    byte[] copy(int from, int length);

    /** Returns null if some of these bytes are lost. */
    default LentBytes lend(int from, int length) {
        byte[] copy = copy(from, length);
        return copy == null ? null : LentBytes.of(ByteBuffer.wrap(copy));
    }

    /** Arrays on the heap. All but the last have {@code pieceBytes} bytes. */
    final class OnHeap implements RemoteBytes {

        private final byte[][] pieces;
        private final int pieceBytes;
        private boolean isWithdrawn;

        private OnHeap(byte[][] pieces, int pieceBytes) {
            this.pieces = pieces;
            this.pieceBytes = pieceBytes;
        }

        /** Wraps the array without copying it. */
        static OnHeap whole(byte[] bytes) {
            return new OnHeap(new byte[][] {bytes}, Integer.MAX_VALUE);
        }

        /** Copies the first {@code length} bytes. */
        static OnHeap inPieces(byte[] bytes, int length) {
            byte[][] pieces = new byte[(length - 1) / PIECE_BYTES + 1][];
            Arrays.setAll(pieces, index -> Arrays.copyOfRange(bytes, index * PIECE_BYTES, (int) Math.min(length, (index + 1L) * PIECE_BYTES)));
            return new OnHeap(pieces, PIECE_BYTES);
        }

        /** Afterwards no reader uses the arrays. */
        synchronized void withdraw() {
            isWithdrawn = true;
        }

        @Override
        public synchronized byte[] copy(int from, int total) {
            if (isWithdrawn) {
                return null;
            }
            byte[] target = new byte[total];
            for (int done = 0; done < total;) {
                int offset = (from + done) % pieceBytes;
                int length = Math.min(total - done, pieceBytes - offset);
                System.arraycopy(pieces[(from + done) / pieceBytes], offset, target, done, length);
                done += length;
            }
            return target;
        }
    }

    /** Pieces in a store. Only the cache's worker thread writes and removes them. */
    record InStore(ChunkStore store, RemoteChunks.Key key) implements RemoteBytes {

        private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

        int pieceCount() {
            return (key.length() + PIECE_BYTES - 1) / PIECE_BYTES;
        }

        /** The first offset of a piece's key is negative, so it never equals the key of a chunk of a log's tail. */
        ChunkKey pieceKey(int index) {
            int from = index * PIECE_BYTES;
            long range = ((long) key.checksum() << Integer.SIZE | key.length()) * HASH_MULTIPLIER;
            return new ChunkKey(key.topicId(), key.partition(), ~(key.position() + from),
                    Math.max(ChunkStore.MIN_CHUNK_BYTES, Math.min(PIECE_BYTES, key.length() - from)), key.objectId() ^ range);
        }

        /** Stores one piece of the chunk {@code bytes}. Returns false if the store has no room. */
        boolean put(int index, byte[] bytes) {
            ChunkKey piece = pieceKey(index);
            int from = index * PIECE_BYTES;
            return from + piece.length() <= bytes.length ? store.put(piece, bytes, from)
                    : store.put(piece, Arrays.copyOfRange(bytes, from, from + piece.length()));
        }

        void remove() {
            for (int index = 0; index < pieceCount(); index++) {
                store.remove(pieceKey(index));
            }
        }

        @Override
        public byte[] copy(int from, int total) {
            byte[] target = new byte[total];
            for (int done = 0; done < total;) {
                int offset = (from + done) % PIECE_BYTES;
                int length = Math.min(total - done, PIECE_BYTES - offset);
                if (!store.copy(pieceKey((from + done) / PIECE_BYTES), offset, target, done, length)) {
                    return null;
                }
                done += length;
            }
            return target;
        }

        /** A short range is copied, because its two outer pieces could be much larger. */
        @Override
        public LentBytes lend(int from, int total) {
            if (total < 2 * PIECE_BYTES) {
                return RemoteBytes.super.lend(from, total);
            }
            List<LentBytes> pieces = new ArrayList<>();
            for (int index = from / PIECE_BYTES; index <= (from + total - 1) / PIECE_BYTES; index++) {
                LentBytes piece = store.lend(pieceKey(index));
                if (piece == null) {
                    pieces.forEach(LentBytes::release);
                    return null;
                }
                pieces.add(piece);
            }
            return LentBytes.join(pieces).slice(from % PIECE_BYTES, total);
        }
    }
}
