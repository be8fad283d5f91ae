/**
 * Creates and deletes topics, adds partitions and deletes records. Changes to one topic run one after another.
 * Error codes and messages are Kafka's, because tools show them.
 */
package org.milena.broker.controller.topic;
