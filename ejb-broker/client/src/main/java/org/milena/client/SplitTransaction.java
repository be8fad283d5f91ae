package org.milena.client;

/**
 * A JTA transaction in which Milena's branch ended one way while another resource, such as a database, failed to complete the same way.
 *
 * @param xid       the transaction's Xid, as the application server's log shows it
 * @param committed the outcome of Milena's branch
 * @param source    the bean or listener, or "a sender"
 * @param records   the affected records, such as "orders-3 at offset 17"
 * @param cause     the text of the other resource's failure, which can quote users' data
 * @param timeMs    when the split was detected, in milliseconds since the epoch
 */
public record SplitTransaction(String xid, boolean committed, String source, String records, String cause, long timeMs) {
}
