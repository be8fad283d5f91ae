package org.milena.protocol.message;

/** What an AlterShareRecord request does. The ordinals are sent, so constants may only be appended. */
public enum ShareRecordAction {
    DELIVER_NOW, MOVE_TO_DEAD_LETTERS
}
