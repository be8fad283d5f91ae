/** Apache Kafka's own integration tests of its clients and tools, run against Milena's brokers. */
package org.milena.compat.clients;
