/**
 * Lists and aborts transactions, and completes XA branches that are in doubt. It also finds the partitions in which an unfinished transaction blocks
 * {@code read_committed} consumers.
 */
package org.milena.broker.operation.transaction;
