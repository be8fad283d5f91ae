package org.milena.protocol;

/** The 64-bit FNV-1a hash by which the leader of a share-partition knows a key. Members name keys by it in a ShareFetch. */
public final class KeyHash {

    public static final long EMPTY = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    private KeyHash() {
    }

    public static long of(byte[] key) {
        return append(EMPTY, key, key.length);
    }

    /** Returns the hash of a key that goes on with the first bytes of an array. */
    public static long append(long hash, byte[] bytes, int length) {
        long result = hash;
        for (int i = 0; i < length; i++) {
            result = (result ^ bytes[i] & 0xff) * PRIME;
        }
        return result;
    }
}
