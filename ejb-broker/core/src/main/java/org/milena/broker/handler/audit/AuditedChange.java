package org.milena.broker.handler.audit;

import org.milena.broker.api.access.AuditTrail.Entry;

/**
 * An entry of the audit trail, with the topic and the group that decide which users may see it.
 *
 * @param topic the affected topic, or null
 * @param group the affected group, or null
 */
public record AuditedChange(Entry entry, String topic, String group) {
}
