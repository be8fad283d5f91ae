/**
 * Tests that secure a cluster as its operator would. They change listeners and ACL modes under load, search everything the brokers write for
 * secrets, and scan the TLS listeners. The logins of each client library are tested in {@code org.milena.tests.clients}.
 */
package org.milena.tests.security;
