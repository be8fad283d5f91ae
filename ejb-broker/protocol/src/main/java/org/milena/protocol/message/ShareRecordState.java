package org.milena.protocol.message;

/** Why a record of a share group is not finished. The ordinals are sent, so constants may only be appended. */
public enum ShareRecordState {
    AVAILABLE, DELAYED, BACKOFF, WAITING_FOR_KEY, INVALID_TIME, ACQUIRED, IN_TRANSACTION, AWAITING_DEAD_LETTER
}
