/**
 * What operators see of Connect besides Kafka's REST API: the status for the console's overview, the metrics, and the figures of the tasks.
 * Everything is computed on request from the worker's own state. Nothing runs in the background.
 */
package org.milena.connect.monitor;
