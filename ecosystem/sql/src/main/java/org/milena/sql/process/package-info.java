/**
 * The child JVM that runs Flink. It is started on first use and replaced when it dies or hangs. Requests and responses are JSON lines on its standard
 * input and output, so it has no port for them and ends with the server.
 */
package org.milena.sql.process;
