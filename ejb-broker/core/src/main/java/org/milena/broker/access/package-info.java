/**
 * Users of the console and the REST API: their logins, their roles and the audit of their changes. {@link org.milena.broker.access.AccessControl}
 * wires the parts, and {@link org.milena.broker.access.RoleAuthorizer} authorizes by role and prefix. The database is behind {@link
 * org.milena.broker.access.AccessStore}.
 */
package org.milena.broker.access;
