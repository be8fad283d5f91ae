/**
 * Replaces one class of Connect's runtime, which offers no extension point for its dead-letter queue. A WAR's own classes take precedence over
 * those of its libraries. The rest of this package is Kafka's.
 */
package org.apache.kafka.connect.runtime.errors;
