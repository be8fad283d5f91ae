/** The application of the fault matrix. A sender, a listener, a queue and a JMS bean each write one row and one record in a transaction. */
package org.milena.tests.matrix.app;
