/**
 * Consumer groups of both protocols and their committed offsets, stored in {@code __consumer_offsets}. Each request yields a response and records,
 * and persistent state changes only when records are replayed. This package must not access the disk, the network or the system clock directly; its
 * entry point is {@link org.milena.broker.group.GroupCoordinator}.
 */
package org.milena.broker.group;
