package org.milena.persistence;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * An H2 file system that keeps the database file recoverable after a power failure. H2 appends each change to the file as one run of blocks, which it
 * calls a chunk. It considers the last chunk complete if its first and last blocks are present. But a disk that loses power may have written only
 * those two. So this class syncs the rest of a chunk before its last block is written.
 */
public class ChunkSyncFilePath extends FilePathWrapper {

    private static final String SCHEME = "milena";
    private static final String FILE_URL = "jdbc:h2:file:";
    private static final int BLOCK = 4096;

    /** Returns the URL that makes H2 open the same file through this file system. A URL that is not an H2 file URL is returned unchanged. */
    static String url(String url) {
        if (!url.startsWith(FILE_URL)) {
            return url;
        }
        FilePath.register(new ChunkSyncFilePath());
        return "jdbc:h2:" + SCHEME + ":" + url.substring(FILE_URL.length());
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return new SyncingChannel(super.open(mode));
    }

    private static final class SyncingChannel extends FileBaseDefault {

        private final FileChannel file;

        private SyncingChannel(FileChannel file) {
            this.file = file;
        }

        /** Writes and syncs all but the last block of a chunk. H2 then calls this method again for the remainder. */
        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            if (source.remaining() <= 2 * BLOCK) { // there is no block between the first and the last
                return file.write(source, position);
            }
            int end = source.limit();
            int start = source.position();
            source.limit(end - BLOCK);
            try {
                while (source.hasRemaining()) {
                    file.write(source, position + source.position() - start);
                }
            } finally {
                source.limit(end);
            }
            file.force(false);
            return source.position() - start;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void force(boolean metadata) throws IOException {
            file.force(metadata);
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
