/**
 * Topic and database agree whatever the database does. A proxy places each fault at each step of a transaction, and the tests then compare the rows
 * with the committed records.
 */
package org.milena.tests.matrix;
