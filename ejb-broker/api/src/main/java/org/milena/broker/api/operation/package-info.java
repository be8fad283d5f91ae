/**
 * The administrative API for the console, the REST API and other applications in the same application server, with one interface per kind of
 * resource; start with {@link org.milena.broker.api.operation.TopicOperations}. Each interface is a bean that can be injected with
 * {@code @Inject}, by an application that bundles this jar. The API exposes no Kafka types.
 *
 * <p>All operations are asynchronous and never throw: a failure completes the stage exceptionally with an
 * {@link org.milena.broker.api.operation.OperationException}. A request times out after 40 seconds. Dependent stages run on threads that all
 * operations share, so they must not block or run for long.
 */
package org.milena.broker.api.operation;
