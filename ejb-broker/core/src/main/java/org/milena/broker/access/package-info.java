/**
 * The users of the console, the REST API and the Kafka port: their credentials, logins and roles, and the audit of changes. Passwords are stored as
 * SCRAM keys, and the mechanisms PLAIN and SCRAM verify them from a copy in memory. {@link org.milena.broker.access.AccessControl} is the entry
 * point and owns the threads.
 */
package org.milena.broker.access;
