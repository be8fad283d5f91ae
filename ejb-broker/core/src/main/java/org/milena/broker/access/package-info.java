/**
 * The users of the console, the REST API and the Kafka port: their credentials, logins and roles, and the audit trail. Passwords are stored as SCRAM
 * keys, and the PLAIN and SCRAM mechanisms verify them against an in-memory cache. {@link org.milena.broker.access.AccessControl} is the entry point
 * and owns the threads.
 */
package org.milena.broker.access;
