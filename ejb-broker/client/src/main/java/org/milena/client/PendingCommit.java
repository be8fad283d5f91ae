package org.milena.client;

/**
 * A database's branch that its transaction manager has decided to commit, and that is not committed yet.
 *
 * @param xid     as {@link BranchXid} prints it
 * @param sinceMs when the first attempt began, in epoch milliseconds
 * @param cause   the latest failure; it can quote data
 */
public record PendingCommit(String xid, String database, long sinceMs, String cause) {
}
