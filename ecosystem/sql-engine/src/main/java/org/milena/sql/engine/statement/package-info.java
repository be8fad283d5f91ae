/**
 * Turns the text of a statement into a plan. It checks the allow lists before Flink's parser sees the text, plans against the topics that the author
 * may read, and rewrites Flink's errors in plain words with their position. It starts no job.
 */
package org.milena.sql.engine.statement;
