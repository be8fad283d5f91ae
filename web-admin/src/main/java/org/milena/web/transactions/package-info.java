/**
 * The console's pages for unfinished transactions and for dead letters, the records that consumers failed to process.
 * {@link org.milena.web.transactions.DeadLetterReader} reads dead letters and {@link org.milena.web.transactions.Replay} produces them again; both
 * are plain Java on top of the broker's operations. The {@code @Named} classes are the page beans.
 */
package org.milena.web.transactions;
