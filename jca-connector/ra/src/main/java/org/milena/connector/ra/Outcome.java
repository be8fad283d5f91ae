package org.milena.connector.ra;

/**
 * What became of a delivery.
 *
 * @param cause with {@link Kind#DONE}, null unless another resource has failed to commit
 */
record Outcome(Kind kind, Throwable cause) {

    enum Kind {
        /** The bean is done, and the offset is committed. */
        DONE,
        /** The bean is done, without a transaction, but the offset is not committed yet. */
        NOT_COMMITTED,
        /** It failed, and nothing of it is left; the record may be the reason. */
        FAILED,
        /** It was not delivered, or nothing of it is left, for a reason that has nothing to do with the record. */
        PREVENTED,
        /** It does not count, and is repeated when the {@link ResourceOutage} admits it. Without a cause, the bean was not called. */
        PAUSED,
        /** Who knows whether it was committed; or whether the record is the reason that it was not. */
        UNKNOWN
    }

    static final Outcome DONE = new Outcome(Kind.DONE, null);
}
