/**
 * CSV for spreadsheets, shared by the console and the SQL service. It is not part of the broker's API. {@code milena-sql.war} contains this package
 * without the rest of the module, so it may depend only on the JDK.
 */
package org.milena.csv;
