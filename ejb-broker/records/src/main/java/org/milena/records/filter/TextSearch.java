package org.milena.records.filter;

import java.nio.charset.StandardCharsets;

/**
 * Looks for text in bytes, without making text of them: a search goes through gigabytes, and strings lie in Avro and the like as they are. The case
 * of the letters A to Z doesn't matter.
 */
final class TextSearch {

    private final byte[] wanted;

    TextSearch(String text) {
        wanted = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < wanted.length; i++) {
            wanted[i] = lower(wanted[i]);
        }
    }

    boolean isIn(byte[] bytes) {
        if (bytes == null) {
            return false;
        }
        if (wanted.length == 0) {
            return true;
        }
        byte first = wanted[0];
        for (int from = 0; from <= bytes.length - wanted.length; from++) {
            if (lower(bytes[from]) == first && isAt(bytes, from)) {
                return true;
            }
        }
        return false;
    }

    private boolean isAt(byte[] bytes, int from) {
        for (int i = 1; i < wanted.length; i++) {
            if (lower(bytes[from + i]) != wanted[i]) {
                return false;
            }
        }
        return true;
    }

    private static byte lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? (byte) (letter + 32) : letter;
    }
}
