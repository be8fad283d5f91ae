/**
 * Security on the Kafka port, for callers inside the application server; start reading at {@link org.milena.broker.api.security.AclOperations}. Each
 * interface is a bean, found by {@code @Inject}. Its operations are authorized and audited like the Kafka requests that do the same.
 */
package org.milena.broker.api.security;
