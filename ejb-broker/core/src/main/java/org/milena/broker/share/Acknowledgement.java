package org.milena.broker.share;

/**
 * A member's acknowledgement of consecutive offsets.
 *
 * @param lastOffset inclusive
 */
public record Acknowledgement(long firstOffset, long lastOffset, Type type) {

    /** Kafka's acknowledge types. The ordinal is the id on the wire. */
    public enum Type { GAP, ACCEPT, RELEASE, REJECT, RENEW }
}
