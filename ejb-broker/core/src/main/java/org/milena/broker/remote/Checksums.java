package org.milena.broker.remote;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The checksum of everything in the bucket: CRC-32C. */
public final class Checksums {

    private Checksums() {
    }

    public static int of(byte[] bytes) {
        return of(bytes, bytes.length);
    }

    public static int of(byte[] bytes, int length) {
        return of(ByteBuffer.wrap(bytes, 0, length));
    }

    /** Leaves the buffer's position unchanged. */
    public static int of(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }
}
