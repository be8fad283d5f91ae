/**
 * Sends the requests of operations to this broker or another one, on behalf of the caller. {@link org.milena.broker.operation.routing.RequestRouter}
 * chooses the broker as a client would, and Kafka's error codes become the exceptions of the public API. The other subpackages depend on this one,
 * and it depends on none of them.
 */
package org.milena.broker.operation.routing;
