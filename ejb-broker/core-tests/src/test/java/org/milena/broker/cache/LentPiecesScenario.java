package org.milena.broker.cache;

import static org.milena.broker.testing.ModelChecker.require;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jetbrains.lincheck.datastructures.Operation;
import org.milena.broker.cache.RemoteBytes.InStore;
import org.milena.broker.cache.store.DirectStore;
import org.milena.broker.log.LentBytes;
import org.milena.broker.testing.ModelChecker;

/**
 * A fetch borrows the pieces of a remote chunk, while the cache's worker evicts that chunk and stores another in the buffers that became free. The
 * fetch gets its own chunk's bytes or none.
 */
public final class LentPiecesScenario implements ModelChecker.Scenario {

    /** A shorter range would be copied instead of lent. */
    private static final int LENGTH = 2 * RemoteBytes.PIECE_BYTES;
    private static final RemoteChunks.Key WANTED = RemoteChunksFixture.key(1, LENGTH);
    private static final RemoteChunks.Key OTHER = RemoteChunksFixture.key(2, LENGTH);
    private static final RemoteChunks.Key RESIDENT = RemoteChunksFixture.key(3, ChunkStore.MIN_CHUNK_BYTES);
    private static final byte[] WANTED_BYTES = RemoteChunksFixture.bytes(WANTED);
    private static final byte[] OTHER_BYTES = RemoteChunksFixture.bytes(OTHER);

    private final DirectStore store = new DirectStore(4L * LENGTH);
    private final InStore wanted = new InStore(store, WANTED);
    private final InStore other = new InStore(store, OTHER);
    private final InStore resident = new InStore(store, RESIDENT);

    public LentPiecesScenario() {
        put(resident, OTHER_BYTES); // An empty store would free its spare buffers.
        put(wanted, WANTED_BYTES);
    }

    @Operation
    public void fetch() {
        LentBytes lent = wanted.lend(0, LENGTH);
        if (lent != null) {
            ByteBuffer sent = lent.copy();
            lent.release();
            require(sent.equals(ByteBuffer.wrap(WANTED_BYTES)), "the lent bytes are those of the wanted chunk");
        }
    }

    @Operation
    public void replaceChunk() {
        wanted.remove();
        put(other, OTHER_BYTES);
    }

    @Override
    public void verify() {
        require(Arrays.equals(other.copy(0, LENGTH), OTHER_BYTES), "the other chunk is stored");
        other.remove();
        resident.remove();
    }

    private static void put(InStore chunk, byte[] bytes) {
        for (int index = 0; index < chunk.pieceCount(); index++) {
            require(chunk.put(index, bytes), "the store has room");
        }
    }
}
