/**
 * Implements the operations of {@link org.milena.broker.api.operation}, which the console and the REST API call, by sending Kafka requests to the
 * handlers that also serve clients. One class per subject ({@link org.milena.broker.operation.TopicRequests}, for example) builds the request, and
 * {@link org.milena.broker.operation.Addresses} routes it to this broker or another one. Overviews and statistics are the exception: they are read
 * from the memory of the brokers. Start reading at {@link org.milena.broker.operation.Operations}.
 */
package org.milena.broker.operation;
