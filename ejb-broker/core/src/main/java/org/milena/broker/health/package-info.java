/**
 * Decides whether this broker serves clients, as far as that depends on its cluster. It answers from memory, so that a readiness probe never waits
 * for the metadata database or for another broker. The checks of log directories and disk space are in {@code BrokerReport}.
 */
package org.milena.broker.health;
