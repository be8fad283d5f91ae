/**
 * The stores of the segment cache: direct buffers on a standalone broker, and one replicated Infinispan cache for each replica group in a cluster.
 * This is the only package that depends on Infinispan and JGroups. Start at {@link org.milena.broker.cache.store.ReplicaGroups}.
 */
package org.milena.broker.cache.store;
