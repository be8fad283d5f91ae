/**
 * Runs code that others wrote for Jakarta Messaging on Milena: the JORAM conformance tests and Spring JMS. The tests use only {@code jakarta.jms}
 * and the provider's public classes. Each test has destinations of its own on an embedded broker.
 */
package org.milena.jms.suites;
