package org.milena.broker.log;

/**
 * What a log holds of a transaction that accepts no more records.
 *
 * @param lastSequence the sequence number of its last record
 * @param endOffset    all its records are below this offset
 */
public record SealedTransaction(int lastSequence, long endOffset) {
}
