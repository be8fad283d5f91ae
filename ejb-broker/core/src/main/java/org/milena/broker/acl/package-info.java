/**
 * The stored ACLs: their validation, their stored form and their index. {@link org.milena.broker.acl.AclSet} is the immutable value that the metadata
 * image holds. Decisions are made in {@code authorizer}, and changes in {@code controller.acl}.
 */
package org.milena.broker.acl;
