/**
 * A class that Kafka 4.4 moved to an internal package, under its former name. Plugins built for Kafka 4.3 or earlier, the bundled MirrorMaker
 * among them, do not load without it. Connect always takes this package from the worker, so a plugin cannot bring its own copy.
 */
package org.apache.kafka.common.utils;
