/**
 * Lists, creates and deletes ACLs. It also collects the denied requests that each broker has recorded.
 */
package org.milena.broker.operation.acl;
