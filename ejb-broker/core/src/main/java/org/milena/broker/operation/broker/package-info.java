/**
 * Describes brokers, their log directories and the state of replication. It also removes brokers from the cluster, and plans, starts and cancels
 * partition reassignments.
 */
package org.milena.broker.operation.broker;
