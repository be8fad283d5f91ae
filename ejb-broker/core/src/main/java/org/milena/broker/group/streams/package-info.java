/**
 * Streams groups (KIP-1071): the coordinator derives the tasks of a Kafka Streams application from its topology, and assigns them to its threads.
 * A task is revoked from its owner before it is granted to the next one. Start reading at {@link org.milena.broker.group.streams.StreamsGroups}.
 */
package org.milena.broker.group.streams;
