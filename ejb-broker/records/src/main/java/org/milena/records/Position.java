package org.milena.records;

/**
 * The next offset to read in a partition.
 *
 * @param end the previous read reached the end of the partition
 */
public record Position(int partition, long offset, boolean end) {
}
