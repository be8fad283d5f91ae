/**
 * Implements the operations of {@link org.milena.broker.api.operation}, which the console and the REST API call. Each subject has a subpackage that
 * builds Kafka requests, and {@code routing} sends them to the handlers that also serve clients. Only overviews and statistics are read from the
 * memory of the brokers instead. Start reading at {@link org.milena.broker.operation.Operations}, which assembles all of them.
 */
package org.milena.broker.operation;
