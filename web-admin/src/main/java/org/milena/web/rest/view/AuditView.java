package org.milena.web.rest.view;

import java.time.Instant;
import org.milena.broker.api.access.AuditTrail.Entry;

/**
 * An audit log entry: a change, or a rejected attempt to make one.
 *
 * @param origin    {@code console}, {@code rest}, {@code application}, or the listener that a Kafka client connected to
 * @param operation Kafka's name of the operation, e.g. {@code CreateTopics}
 * @param subject   the affected resource, e.g. a topic name
 * @param before    the previous value; null if unknown
 * @param after     the requested value; null if the operation has none
 * @param result    {@code done}, or Kafka's name of the error
 */
public record AuditView(long id, Instant at, String user, String address, String origin, String operation, String subject,
                        String before, String after, String result) {

    public static AuditView of(Entry entry) {
        return new AuditView(entry.id(), entry.at(), entry.user(), entry.address(), entry.origin(), entry.operation(), entry.subject(),
                entry.before(), entry.after(), entry.result());
    }
}
