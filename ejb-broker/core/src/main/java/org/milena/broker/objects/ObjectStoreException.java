package org.milena.broker.objects;

/** A call to the {@link ObjectStore} has failed, or what it returned is damaged. The message is meant for operators. */
public class ObjectStoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ObjectStoreException(String message) {
        super(message);
    }

    public ObjectStoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
