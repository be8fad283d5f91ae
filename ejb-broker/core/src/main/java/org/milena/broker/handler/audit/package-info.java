/**
 * Records who changed what: one line of the category {@value org.milena.broker.handler.audit.AuditLog#CATEGORY} for each request that administers the
 * broker, and an entry of the audit trail for each change. The descriptor of each API says with an {@link org.milena.broker.handler.audit.Audit} what
 * its requests change. The package knows no API and nothing that serves one.
 */
package org.milena.broker.handler.audit;
