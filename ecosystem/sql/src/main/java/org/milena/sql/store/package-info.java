/**
 * The persistent queries, kept in a compacted internal topic that every server reads. Any server writes what users request. Only the active server,
 * which a consumer group elects and a transactional id fences, writes what the queries do.
 */
package org.milena.sql.store;
