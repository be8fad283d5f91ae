/**
 * The replicas that the metadata image assigns to this broker, with their leader epochs, high watermarks and waiting fetches. Decisions about topics
 * belong to the {@code controller} package, and this package must not depend on the application server, on Netty or on the origin of a request.
 * Start with {@link org.milena.broker.replication.Partition}.
 */
package org.milena.broker.replication;
