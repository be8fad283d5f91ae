/**
 * Decides whether a principal may perform an operation on a resource, in the terms of Kafka's ACLs. Request handlers and lists call an {@link
 * org.milena.broker.authorizer.Authorizer} for each resource and know nothing of roles or prefixes. The implementation for users and their
 * roles is in {@code access}.
 */
package org.milena.broker.authorizer;
