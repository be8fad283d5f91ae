package org.milena.protocol;

/**
 * The acknowledge types and tagged fields that the connector uses in a share session besides Kafka's. A broker knows them if it serves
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

    /** The record has expired. The leader discards it or moves it to the expiry topic. Only after {@link #TAKES_EXPIRED_TAG}. */
    public static final byte EXPIRE = 66;
    /**
     * A tagged field of an acknowledgement batch in ShareAcknowledge: an INT32 with the milliseconds for which the records that the batch releases
     * stay unavailable. They take no lock meanwhile.
     */
    public static final int BACKOFF_TAG = 10_001;
    /** A tagged field of every ShareFetch of a member that has a selector: its text in UTF-8. */
    public static final int SELECTOR_TAG = 10_002;

    /** An empty tagged field of ShareAcknowledge: the session's fetch stops waiting, so that the responses behind it can be sent. */
    public static final int END_FETCH_TAG = 10_003;

    /**
     * An empty tagged field of ShareFetch: the response is sent as soon as the leader knows that it has no record to deliver. A fetch without a wait
     * cannot tell that, because it also ends while the state is loaded or records are passed over.
     */
    public static final int PROBE_TAG = 10_004;

    /**
     * A tagged field of ShareFetch: under order per key, the member also takes the next records of the keys that it holds. The content is the
     * {@link KeyHash}, as an INT64, of each key to which this does not apply. Release 0.4 ignores it.
     */
    public static final int FOLLOW_TAG = 10_005;

    /** An empty tagged field of a range in the response to such a fetch: earlier records of these records' keys may be unfinished. */
    public static final int FOLLOWER_TAG = 10_006;

    /** An empty tagged field of a partition in the response to such a fetch: all record locks have been in use for some seconds. */
    public static final int LOCK_LIMIT_TAG = 10_007;

    /**
     * An empty tagged field of a partition in ShareFetch: the member has given up its locks there without releasing them, as after
     * NOT_LEADER_OR_FOLLOWER from a leader that has regained its lease since. The leader releases them first. Release 0.4 ignores it.
     */
    public static final int LOCKS_DROPPED_TAG = 10_008;

    /** An empty tagged field of a partition in the response to a ShareFetch: its records may be acknowledged with {@link #EXPIRE}. */
    public static final int TAKES_EXPIRED_TAG = 10_009;

    /**
     * A tagged field of ShareFetch: pairs of an offset and a producer id, both INT64. The member gets no record of a partition in which such an
     * offset is pending in that producer's transaction. Release 0.4 ignores it.
     */
    public static final int AWAITED_OUTCOMES_TAG = 10_010;

    private PrivateAcknowledgeTypes() {
    }
}
