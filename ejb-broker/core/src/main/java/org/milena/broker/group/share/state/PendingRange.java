package org.milena.broker.group.share.state;

/**
 * Consecutive offsets that an open or prepared transaction has acknowledged. They must not be delivered until it ends.
 *
 * @param lastOffset    inclusive
 * @param deliveryCount the count that the records have if the transaction aborts
 */
public record PendingRange(long firstOffset, long lastOffset, int deliveryCount, long producerId) {
}
