package org.milena.protocol.message;

/** Whether a due record still waits for an earlier one of its key. The ordinals are sent, so constants may only be appended. */
public enum KeyWait {
    NO, YES, UNKNOWN
}
