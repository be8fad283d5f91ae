/**
 * End-to-end tests of the console, in a real browser, and of the REST API. {@link org.milena.tests.console.PageTests} lists the tests. They run
 * against the EAR on each application server or, with {@link org.milena.tests.console.RunningConsole}, against a server that is already running.
 */
package org.milena.tests.console;
