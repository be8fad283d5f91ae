package org.milena.broker.objects;

import java.util.regex.Pattern;

/** The syntax of keys. No part of a key has a dot, so a key cannot name anything outside the store, nor one of the store's own files. */
public final class ObjectKeys {

    private static final Pattern KEY = Pattern.compile("[\\w-]++(?:/[\\w-]++)*+");

    private ObjectKeys() {
    }

    public static boolean isValid(String key) {
        return key != null && KEY.matcher(key).matches();
    }

    /** Returns the key, or throws an {@link ObjectStoreException}. */
    public static String check(String key) {
        if (!isValid(key)) {
            throw new ObjectStoreException("'" + key + "' is not a valid key");
        }
        return key;
    }

    /** Returns the prefix, or throws an {@link ObjectStoreException}. All keys have the empty one. */
    public static String checkPrefix(String prefix) {
        if ("".equals(prefix)) {
            return prefix;
        }
        if (prefix == null || !prefix.endsWith("/") || !isValid(prefix.substring(0, prefix.length() - 1))) {
            throw new ObjectStoreException("'" + prefix + "' is not a valid prefix");
        }
        return prefix;
    }
}
