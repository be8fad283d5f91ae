package org.milena.protocol.message;

/** What happens to the records of a FinishRecords request. The ordinals are sent, so constants may only be appended. */
public enum FinishAction {
    DELETE, MOVE, DISCARD, REPLAY
}
