package org.milena.sql.store;

/**
 * The active server's periodic record.
 *
 * @param server   its address, for users
 * @param serverId stays the same over its restarts
 * @param leaseMs  how long its engine may run queries after this record was written; 0 if it runs none that another server could start too
 * @param released whether it has stopped being the active server
 */
public record Heartbeat(String server, String serverId, long time, long leaseMs, boolean released) {
}
