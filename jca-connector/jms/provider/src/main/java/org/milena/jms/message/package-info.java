/**
 * The message classes, and their mapping to Kafka records in {@link org.milena.jms.message.MessageCodec}. A message belongs to one thread at a time.
 * The body and the properties of a received message are decoded on first use, so a malformed record fails in a getter and not in the consumer.
 */
package org.milena.jms.message;
