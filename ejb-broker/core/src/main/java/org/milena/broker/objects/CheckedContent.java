package org.milena.broker.objects;

import java.io.IOException;
import java.io.InputStream;

/**
 * Content that reports its progress and has exactly its declared length. Its streams return the last byte only after the source has ended without
 * an error, so that a server never receives all of an object whose source fails.
 */
record CheckedContent(ObjectContent source, StoreCall call) implements ObjectContent {

    @Override
    public long length() {
        return source.length();
    }

    @Override
    public boolean isLarge() {
        return source.isLarge();
    }

    @Override
    public InputStream open() throws IOException {
        return new CheckedStream(source.open(), source.length(), call);
    }

    /** One attempt to read the content. */
    private static final class CheckedStream extends InputStream {

        private final InputStream in;
        private final StoreCall call;
        private long remaining;

        CheckedStream(InputStream in, long length, StoreCall call) {
            this.in = in;
            this.remaining = length;
            this.call = call;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (remaining == 0) {
                return -1;
            }
            int count = in.read(into, offset, (int) Math.min(length, remaining));
            if (count < 0) {
                throw new IOException("The content ends " + remaining + " bytes before its declared length");
            }
            remaining -= count;
            if (remaining == 0 && in.read() >= 0) {
                throw new IOException("The content is longer than its declared length");
            }
            call.transferred(count);
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
