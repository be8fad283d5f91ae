/**
 * The operations on tables, interactive queries and persistent queries, each with the caller's rights. The active server also runs the persistent
 * queries here. Nothing in this package knows HTTP, apart from the status codes of errors.
 */
package org.milena.sql.query;
