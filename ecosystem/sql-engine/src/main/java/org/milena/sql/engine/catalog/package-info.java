/**
 * Presents topics to Flink as tables, and reads and writes them with the login of a query's author. {@code Topics} derives a table's columns, and
 * {@code TopicTables} connects them to a table environment. A compiled plan holds each table's layout, but no address or credential.
 */
package org.milena.sql.engine.catalog;
