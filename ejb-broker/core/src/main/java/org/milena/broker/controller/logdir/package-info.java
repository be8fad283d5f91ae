/**
 * Serves DescribeLogDirs and AlterReplicaLogDirs for this broker. Each directory is queried on its own thread,
 * so a stalled disk delays no other. Replicas cannot be moved between directories.
 */
package org.milena.broker.controller.logdir;
