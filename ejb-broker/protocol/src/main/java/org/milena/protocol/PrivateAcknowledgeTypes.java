package org.milena.protocol;

/**
 * The acknowledge types that the connector uses in ShareAcknowledge besides Kafka's. A broker knows them if it serves
 * {@link PrivateApiKey#TXN_SHARE_ACKNOWLEDGE} in version {@value #TXN_SHARE_ACKNOWLEDGE_VERSION}.
 */
public final class PrivateAcknowledgeTypes {

    public static final short TXN_SHARE_ACKNOWLEDGE_VERSION = 1;

    /** An empty tagged field of the request. Without it these types are invalid, as in Kafka. */
    public static final int TAG = 10_000;

    /** Releases a record with the delivery count that it had before it was acquired. */
    public static final byte RELEASE_UNCOUNTED = 64;

    /** Renews the lock of a record whose dead letter the member cannot write. */
    public static final byte RENEW_FOR_DEAD_LETTER = 65;

    private PrivateAcknowledgeTypes() {
    }
}
