/**
 * The process in which {@code milena-sql.war} runs Flink SQL. This package has its main class and the table of its operations. The protocol and the
 * design are in {@code docs/internals/sql.md}.
 */
package org.milena.sql.engine;
