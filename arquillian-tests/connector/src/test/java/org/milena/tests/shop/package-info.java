/** A small application that uses the connector from CDI beans and with inferred record types, and its tests on Jakarta EE 10 and 11. */
package org.milena.tests.shop;
