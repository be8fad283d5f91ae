/**
 * XA data sources that keep a database's branch in step with the rest of its transaction, whatever the database does. Each extends its driver's
 * data source and has the same properties. They depend on no other part of Milena, so a server can load them as a driver (decision 87).
 */
package org.milena.jdbc;
