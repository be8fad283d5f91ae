package org.milena.setup;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Random passwords and names, in hexadecimal digits, which need no quoting anywhere. */
final class RandomText {

    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomText() {
    }

    static String password() {
        return hex(16);
    }

    static String hex(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
