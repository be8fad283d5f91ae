/**
 * Where the segment cache keeps its chunks: in direct buffers on a broker that is alone, in a replicated Infinispan cache for each replica group of a
 * cluster. The only package that knows Infinispan and JGroups. Start at {@link org.milena.broker.cache.store.ReplicaGroups}.
 */
package org.milena.broker.cache.store;
