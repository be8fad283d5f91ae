/**
 * The launcher for WildFly and Payara. {@link org.milena.testing.server.AppServer} is the interface that tests use for both servers. Every start
 * and every deployment of Milena's EAR is recorded, because these dominate the duration of the test run.
 */
package org.milena.testing.server;
