/** The controller of a large cluster, on a real PostgreSQL. One broker is real and runs in the suite's JVM; the others are simulated. */
package org.milena.benchmarks.controller;
