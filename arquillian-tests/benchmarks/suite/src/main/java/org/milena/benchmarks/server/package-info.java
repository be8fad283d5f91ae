/** The brokers that are compared. They listen on loopback, and end with the suite's JVM. */
package org.milena.benchmarks.server;
