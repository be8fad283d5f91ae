package org.milena.connector.spi;

/** Where a record is in its topic. */
public interface Position {

    int partition();

    long offset();

    long timestampMs();
}
