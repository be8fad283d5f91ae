/**
 * Runs planned statements as Flink jobs. Interactive queries collect a bounded result for the caller to fetch. Persistent queries start from a stored
 * plan and their last checkpoint, and are monitored for failures and for the limit on their state.
 */
package org.milena.sql.engine.query;
