/**
 * Records who changed what: one log line in the category {@value org.milena.broker.handler.audit.AuditLog#CATEGORY} for each administrative request,
 * and one entry in the audit trail for each change. The descriptor of each API declares what its requests change with an
 * {@link org.milena.broker.handler.audit.Audit}. This package must not depend on individual APIs or their handlers.
 */
package org.milena.broker.handler.audit;
