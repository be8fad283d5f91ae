package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;

/**
 * A page of audit log entries, newest first.
 *
 * @param next the URL of the next older entries; absent if this page is not full
 */
public record AuditPage(List<AuditView> items, Optional<String> next) {
}
