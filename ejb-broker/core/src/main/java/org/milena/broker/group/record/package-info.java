/**
 * The records of {@code __consumer_offsets}, byte for byte as Apache Kafka writes them. Later releases and Kafka must be able to read these formats,
 * so this package must not depend on how the coordinator uses the records.
 */
package org.milena.broker.group.record;
