/**
 * The partition leader's side of share groups: record locks, delivery counts, acknowledgements and dead letters. Locks exist only in memory; all else
 * is written to the group coordinator through {@link org.milena.broker.group.share.state.ShareStateStore}. The package starts no threads and reads no
 * clock of its own, so the simulation can run it.
 */
package org.milena.broker.share;
