/**
 * Fetches, produces and deletes records, and looks up offsets. A page of records is decoded with a bounded amount of memory, whatever the size of its
 * batches.
 */
package org.milena.broker.operation.record;
