package org.milena.broker.remote;

import java.util.zip.CRC32C;

/** The checksum of everything in the bucket: CRC-32C. */
final class Checksums {

    private Checksums() {
    }

    static int of(byte[] bytes) {
        return of(bytes, bytes.length);
    }

    static int of(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
