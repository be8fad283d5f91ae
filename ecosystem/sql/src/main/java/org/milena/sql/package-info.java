/**
 * The SQL service without its application server. {@link org.milena.sql.SqlService} assembles the query store, the engine's process and the REST
 * routes. No class of Flink or of the broker is loaded here.
 */
package org.milena.sql;
