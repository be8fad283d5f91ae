package org.milena.broker.share;

/**
 * What happens to records if the transaction that has accepted them aborts.
 *
 * @param backoffMs     how long the records stay unavailable
 * @param awaitsRelease whether the member decides by a release if the delivery counts. Otherwise it does
 */
public record AbortPolicy(int backoffMs, boolean awaitsRelease) {
}
