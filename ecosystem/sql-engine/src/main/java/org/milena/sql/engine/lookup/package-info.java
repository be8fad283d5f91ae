/**
 * Look-ups by key in compacted topics, without a Flink job. A topic's first look-up builds an index on disk that follows the topic. An index is
 * only a cache: it is deleted when it is not used, and does not outlive the process.
 */
package org.milena.sql.engine.lookup;
