/**
 * The durable state of share-partitions: start offsets, finished records, delivery counts and the acknowledgements of open transactions. It is
 * stored in the group's partition of {@code __consumer_offsets} and changed only by replay. Partition leaders use it through
 * {@link org.milena.broker.group.share.state.ShareStateStore}.
 */
package org.milena.broker.group.share.state;
