/**
 * The Produce API. It appends each partition's batches to its log on the threads of that log's directory, and responds when all are committed. This
 * package must not depend on how a batch is written or flushed.
 */
package org.milena.broker.handler.produce;
