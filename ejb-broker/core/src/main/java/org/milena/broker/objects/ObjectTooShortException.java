package org.milena.broker.objects;

/** An object ends before the range that was requested. Objects never change, so repeating the read does not help. */
public final class ObjectTooShortException extends ObjectStoreException {

    private static final long serialVersionUID = 1L;

    public ObjectTooShortException(String message) {
        super(message);
    }
}
