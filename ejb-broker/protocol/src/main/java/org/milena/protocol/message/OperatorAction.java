package org.milena.protocol.message;

/** What an OperateXaBranches request does. The ordinals are sent, so constants may only be appended. */
public enum OperatorAction {
    LIST, COMMIT, ROLLBACK, FORGET
}
