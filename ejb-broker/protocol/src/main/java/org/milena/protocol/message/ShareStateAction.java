package org.milena.protocol.message;

/** What an UpdateShareState request does. The ordinals are sent, so constants may only be appended. */
public enum ShareStateAction {
    READ, INITIALIZE, RECONCILE, WRITE, ACKNOWLEDGE, READ_PAGES
}
