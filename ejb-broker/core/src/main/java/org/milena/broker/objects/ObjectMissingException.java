package org.milena.broker.objects;

/** The bucket exists and has no object with this key. */
public final class ObjectMissingException extends ObjectStoreException {

    private static final long serialVersionUID = 1L;

    public ObjectMissingException(String key) {
        super("Object " + key + " does not exist");
    }
}
