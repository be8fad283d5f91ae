/** Workloads of Kafka's own clients, on Milena and on Apache Kafka. The clients of both sides run in the suite's JVM. */
package org.milena.benchmarks.kafka;
