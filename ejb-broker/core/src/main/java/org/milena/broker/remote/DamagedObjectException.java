package org.milena.broker.remote;

import org.milena.broker.objects.ObjectStoreException;

/** The bucket responds, but lacks an object that it must have, or returns other bytes than were stored. Retrying is unlikely to help. */
final class DamagedObjectException extends ObjectStoreException {

    private static final long serialVersionUID = 1L;

    DamagedObjectException(String message) {
        super(message);
    }

    static DamagedObjectException of(String key, String what) {
        return new DamagedObjectException("Object " + key + " " + what
                + ". If that persists, restore it from a backup or from an earlier version in the bucket");
    }
}
