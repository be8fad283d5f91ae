/** The application that PostgreSQL's log judges. Concurrent requests change a few prices, and send each change. */
package org.milena.tests.matrix.prices;
