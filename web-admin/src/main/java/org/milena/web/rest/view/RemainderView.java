package org.milena.web.rest.view;

/**
 * The result of deleting records from a partition.
 *
 * @param firstOffset the new log start offset
 */
public record RemainderView(int partition, long firstOffset) {
}
