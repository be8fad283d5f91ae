/** Runs Connect workers in the test's JVM, with their REST API on Jetty, and provides small connectors for tests. */
package org.milena.connect.testing;
