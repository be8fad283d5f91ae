/**
 * Assembles Apache Kafka's distributed Connect worker and keeps it running. {@link org.milena.connect.runtime.WorkerSupervisor} starts it in the
 * background, and replaces it where a standalone worker would exit. Nothing here depends on the application server.
 */
package org.milena.connect.runtime;
