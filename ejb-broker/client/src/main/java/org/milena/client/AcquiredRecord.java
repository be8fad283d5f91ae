package org.milena.client;

/**
 * A record that a member of a share group has acquired.
 *
 * @param deliveryCount how often the group has acquired it, this time included
 */
public record AcquiredRecord(ConsumedRecord record, int deliveryCount, RecordLock lock) {
}
