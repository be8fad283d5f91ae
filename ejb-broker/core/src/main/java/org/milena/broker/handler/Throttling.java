package org.milena.broker.handler;

/** The quotas that the requests of an API count against, by Kafka's quota types. All but {@link #EXEMPT} include {@code request_percentage}. */
public enum Throttling {
    /** No quota: requests between brokers. */
    EXEMPT,
    /** Only {@code request_percentage}. */
    REQUEST,
    /** Also {@code producer_byte_rate}, by the size of the request. */
    PRODUCE,
    /** Also {@code consumer_byte_rate}, by the size of the records in the response. */
    FETCH,
    /** Also {@code controller_mutation_rate}, by the partitions created or deleted. */
    CONTROLLER_MUTATION
}
