/**
 * Describes and alters configs and client quotas. The operations on topics, brokers and groups share
 * {@link org.milena.broker.operation.config.ConfigRequests}.
 */
package org.milena.broker.operation.config;
