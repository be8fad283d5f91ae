/**
 * Enforces client quotas and connection rates with Kafka's precedence and arithmetic. The limits come from the metadata image and the broker's
 * configuration, and each broker measures its own clients by an injected clock. This package computes throttle times; {@code network} pauses the
 * connections.
 */
package org.milena.broker.quota;
