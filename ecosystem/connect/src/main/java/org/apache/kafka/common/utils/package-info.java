/**
 * Utilities that Kafka 4.4 moved to an internal package, under their former names; the build copies the others from Kafka 4.3. Plugins built for an
 * earlier Kafka, such as Debezium and the bundled MirrorMaker, fail without them. Connect always takes this package from the worker, so a plugin
 * cannot bring its own copy.
 */
package org.apache.kafka.common.utils;
