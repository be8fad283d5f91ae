/**
 * Selects records by text in their key, value or headers, or by a CEL expression over the decoded record. Expressions come from users, so their
 * length, steps and running time are limited. Start reading at {@link org.milena.records.filter.RecordMatcher}.
 */
package org.milena.records.filter;
