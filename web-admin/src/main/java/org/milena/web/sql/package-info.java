/**
 * The pages of streaming SQL: the editor, the persistent queries, a table's columns and look-ups by key. They show what the REST API of
 * {@code milena-sql} returns to the logged-in user, and hold no state of their own.
 */
package org.milena.web.sql;
