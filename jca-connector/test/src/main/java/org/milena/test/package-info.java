/**
 * Tests applications that use Milena or Apache Kafka, without a server or a container. {@link org.milena.test.MilenaTest} and
 * {@link org.milena.test.TestBroker} run a real broker and schema registry in the test's JVM. {@link org.milena.test.RecordingSender} and
 * {@link org.milena.test.RecordBuilder} test a bean without any broker.
 */
package org.milena.test;
