/**
 * Programs that tests run in processes of their own: clients, Apache Kafka and its command-line tools. Their output is kept for failure messages,
 * and every wait has a deadline. The package needs no Kafka classes, because the jars of other Kafka releases never join a test's class path.
 */
package org.milena.testing.process;
