package org.milena.records;

/**
 * Where to read on in a partition.
 *
 * @param end nothing more was there when it was read last
 */
public record Position(int partition, long offset, boolean end) {
}
