package org.milena.broker.log;

import java.util.zip.CRC32C;

/** The length and the CRC-32C of a small file, or of its beginning. */
public record FileChecksum(int length, int crc) {

    static final FileChecksum EMPTY = of(new byte[0], 0);

    /** Of the first {@code length} bytes. */
    public static FileChecksum of(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return new FileChecksum(length, (int) crc.getValue());
    }

    static FileChecksum of(byte[] bytes) {
        return of(bytes, bytes.length);
    }

    boolean matches(byte[] bytes) {
        return bytes.length == length && matchesBeginningOf(bytes);
    }

    boolean matchesBeginningOf(byte[] bytes) {
        return bytes.length >= length && equals(of(bytes, length));
    }
}
