/**
 * The APIs by which share group members acquire and acknowledge records at a partition's leader: ShareFetch, ShareAcknowledge and the connector's
 * TxnShareAcknowledge and WatchShareRecords. This package owns the share sessions, authorization and quotas. The record locks are in
 * {@link org.milena.broker.share}.
 */
package org.milena.broker.handler.share;
