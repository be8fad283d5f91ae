package org.milena.persistence;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * An H2 file on a disk that can lose power: {@code jdbc:h2:powercut:/path}. After a power cut, each block written since the last fsync is either
 * present or lost, independently of the others. The state is static, so only one such file may be open at a time.
 */
public class PowerCutFile extends FilePathWrapper {

    private static final int BLOCK = 4096;

    private record Write(long position, byte[] bytes) {
    }

    /** Lets a test choose the writes at which to simulate a power cut. */
    interface WriteListener {
        /** Called after each write, before it is synced. */
        void written(int blocks);
    }

    private static byte[] synced = new byte[0];
    private static final List<Write> UNSYNCED = new ArrayList<>();
    private static WriteListener listener = blocks -> { };

    static void register(WriteListener writeListener) {
        FilePath.register(new PowerCutFile());
        synced = new byte[0];
        UNSYNCED.clear();
        listener = writeListener;
    }

    /** Decides which blocks of an unsynced write survive a power cut. */
    interface BlockFilter {
        boolean test(int block, int lastBlock);
    }

    /** Returns the content that the file would have after a power cut at this moment. */
    static byte[] afterPowerCut(Random random) {
        return afterPowerCut((block, lastBlock) -> random.nextBoolean());
    }

    static synchronized byte[] afterPowerCut(BlockFilter survives) {
        byte[] disk = synced.clone();
        for (Write write : UNSYNCED) {
            int lastBlock = (write.bytes.length - 1) / BLOCK;
            for (int block = 0; block <= lastBlock; block++) {
                if (survives.test(block, lastBlock)) {
                    int from = block * BLOCK;
                    disk = applyWrite(disk, write.position + from,
                            Arrays.copyOfRange(write.bytes, from, Math.min(from + BLOCK, write.bytes.length)));
                }
            }
        }
        return disk;
    }

    private static byte[] applyWrite(byte[] disk, long position, byte[] bytes) {
        byte[] result = disk.length >= position + bytes.length ? disk : Arrays.copyOf(disk, (int) position + bytes.length);
        System.arraycopy(bytes, 0, result, (int) position, bytes.length);
        return result;
    }

    @Override
    public String getScheme() {
        return "powercut";
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return new RecordingChannel(super.open(mode));
    }

    private static final class RecordingChannel extends FileBaseDefault {

        private final FileChannel file;

        private RecordingChannel(FileChannel file) {
            this.file = file;
        }

        @Override
        public void force(boolean metaData) throws IOException {
            synchronized (PowerCutFile.class) {
                ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
                while (bytes.hasRemaining() && file.read(bytes, bytes.position()) > 0) {
                    continue;
                }
                synced = Arrays.copyOf(bytes.array(), bytes.position());
                UNSYNCED.clear();
            }
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            byte[] bytes = new byte[source.remaining()];
            source.duplicate().get(bytes);
            int written = file.write(source, position);
            synchronized (PowerCutFile.class) {
                UNSYNCED.add(new Write(position, Arrays.copyOf(bytes, written)));
            }
            listener.written((written + BLOCK - 1) / BLOCK);
            return written;
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            file.truncate(size); // not recorded, because a power cut may undo an unsynced truncation
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
