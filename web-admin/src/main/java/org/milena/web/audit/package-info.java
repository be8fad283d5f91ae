/**
 * The console's view of the audit log. {@link org.milena.web.audit.AuditSearch} reads a search from the URL's query parameters.
 * {@link org.milena.web.audit.AuditPage} shows the results page by page, and {@link org.milena.web.audit.AuditExportServlet} downloads them as CSV.
 */
package org.milena.web.audit;
