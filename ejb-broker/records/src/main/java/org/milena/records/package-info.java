/**
 * Scans the records of a topic: page by page, backwards from the end, as a filtered search, or as a live tail. It is plain Java over the broker's
 * {@link org.milena.broker.api.operation.RecordOperations}, so every read is authorized for its caller. Start reading at
 * {@link org.milena.records.Search}.
 */
package org.milena.records;
