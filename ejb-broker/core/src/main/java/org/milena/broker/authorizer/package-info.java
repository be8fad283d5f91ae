/**
 * Decides whether a principal may perform an operation on a resource, in the terms of Kafka's ACLs. Request handlers and lists call an {@link
 * org.milena.broker.authorizer.Authorizer} for each resource and know nothing of ACLs, modes or roles. A broker's authorizer is the {@link
 * org.milena.broker.authorizer.AclAuthorizer}, which takes the rights of roles from {@code access}.
 */
package org.milena.broker.authorizer;
