/**
 * Serves CreateAcls, DeleteAcls and DescribeAcls. All three go to the controller, and are authorized as if ACLs were enforced in every mode. {@link
 * org.milena.broker.handler.acl.AclApis} registers them.
 */
package org.milena.broker.handler.acl;
