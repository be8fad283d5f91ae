/**
 * The console's text formats for records: export files, and headers as editable lines. Scanning and decoding are in {@link org.milena.records}.
 * The pages are in {@link org.milena.web.messages.page}.
 */
package org.milena.web.messages;
