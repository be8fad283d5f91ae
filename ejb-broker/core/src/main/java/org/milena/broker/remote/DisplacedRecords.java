package org.milena.broker.remote;

/**
 * Remote records that have left a partition's log, because a leader's acknowledged records took their offsets.
 *
 * @param id        unique within the partition
 * @param endOffset exclusive
 * @param bytes     of the batches in their objects, the first of which may begin with records that are still in the log
 * @param sinceMs   when they were displaced, by the wall clock
 */
public record DisplacedRecords(long id, long firstOffset, long endOffset, long bytes, int objects, long sinceMs) {
}
