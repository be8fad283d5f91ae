/**
 * Handlers for the private requests that the brokers of a cluster exchange about its partitions; only brokers may send them. The {@code controller}
 * package executes the controller requests and defines their wire format. Start with {@link org.milena.broker.handler.cluster.ControllerApis}.
 */
package org.milena.broker.handler.cluster;
