package org.milena.protocol.message;

/** What an XaBranches request does. The ordinals are sent, so constants may only be appended. */
public enum BranchAction {
    PREPARE, COMMIT, COMMIT_ONE_PHASE, ROLLBACK, FORGET, RECOVER, TAKE_NAME
}
