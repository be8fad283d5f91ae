/**
 * The requests and responses of the private APIs. Kafka's message generator writes their classes from the specs in {@code src/main/messages}. Only
 * the order and the types of fields are on the wire, not their names.
 */
package org.milena.protocol.message;

