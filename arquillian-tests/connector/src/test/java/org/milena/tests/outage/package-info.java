/** An application whose beans persist to a PostgreSQL that stops, refuses commits or outlasts transactions. */
package org.milena.tests.outage;
