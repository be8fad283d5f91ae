package org.milena.broker.cache;

import java.util.Arrays;

/** The bytes of a remote chunk, on the heap or in a store. Any thread may read them. */
sealed interface RemoteBytes permits RemoteBytes.OnHeap, RemoteBytes.InStore {

    /** Infinispan copies a whole value for each read, so a chunk is kept in pieces of this size. No piece is a humongous object for G1. */
    int PIECE_BYTES = 128 << 10;

    /** Fills {@code target} with the chunk's bytes from position {@code from}. Returns false if some of them are lost. */
    boolean copy(int from, byte[] target);

    /** Arrays on the heap. All but the last have {@code pieceBytes} bytes. */
    final class OnHeap implements RemoteBytes {

        private final byte[][] pieces;
        private final int pieceBytes;

        private OnHeap(byte[][] pieces, int pieceBytes) {
            this.pieces = pieces;
            this.pieceBytes = pieceBytes;
        }

        /** Wraps the array without copying it. */
        static OnHeap whole(byte[] bytes) {
            return new OnHeap(new byte[][] {bytes}, Integer.MAX_VALUE);
        }

        static OnHeap inPieces(byte[] bytes) {
            if (bytes.length <= PIECE_BYTES) {
                return whole(bytes);
            }
            byte[][] pieces = new byte[(bytes.length - 1) / PIECE_BYTES + 1][];
            Arrays.setAll(pieces, index -> Arrays.copyOfRange(bytes, index * PIECE_BYTES, (int) Math.min(bytes.length, (index + 1L) * PIECE_BYTES)));
            return new OnHeap(pieces, PIECE_BYTES);
        }

        @Override
        public boolean copy(int from, byte[] target) {
            for (int done = 0; done < target.length;) {
                int offset = (from + done) % pieceBytes;
                int length = Math.min(target.length - done, pieceBytes - offset);
                System.arraycopy(pieces[(from + done) / pieceBytes], offset, target, done, length);
                done += length;
            }
            return true;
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
        public boolean copy(int from, byte[] target) {
            for (int done = 0; done < target.length;) {
                int offset = (from + done) % PIECE_BYTES;
                int length = Math.min(target.length - done, PIECE_BYTES - offset);
                if (!store.copy(pieceKey((from + done) / PIECE_BYTES), offset, target, done, length)) {
                    return false;
                }
                done += length;
            }
            return true;
        }
    }
}
