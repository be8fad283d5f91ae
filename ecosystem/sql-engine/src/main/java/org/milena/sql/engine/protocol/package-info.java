/**
 * The protocol between {@code milena-sql.war} and the engine's process: JSON lines on the process's standard input and output. The package has the
 * transport, the errors and the values that several operations share. It depends on no other package of the engine, and not on Flink.
 */
package org.milena.sql.engine.protocol;
