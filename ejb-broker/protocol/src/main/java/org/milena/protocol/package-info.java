/**
 * The private APIs that Milena serves beside Kafka's, each defined once in {@link org.milena.protocol.PrivateApiKey}. Brokers, connectors and tools
 * of different releases meet on the wire, so a released version of a message never changes.
 * This module depends on {@code kafka-clients} only.
 */
package org.milena.protocol;
