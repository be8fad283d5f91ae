/**
 * Cluster membership and communication between brokers: which brokers are registered and alive, which one is the controller, and how one sends
 * requests to another. Decisions about partitions belong to the {@code controller} package. Start with {@link org.milena.broker.cluster.MemberStore}.
 */
package org.milena.broker.cluster;
