/**
 * The Flink cluster that runs the jobs: an embedded one on loopback with mutual TLS, or an external one. Jobs are submitted to both, and observed on
 * both, through Flink's REST API. The package knows nothing about SQL or topics.
 */
package org.milena.sql.engine.flink;
