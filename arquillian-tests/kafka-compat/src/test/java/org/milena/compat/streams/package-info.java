/** Streams groups, judged by Kafka's own tests and tools. */
package org.milena.compat.streams;
