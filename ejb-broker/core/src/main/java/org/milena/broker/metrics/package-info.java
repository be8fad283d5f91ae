/**
 * Collects metrics from the broker's components for scrapes and for the console ({@link org.milena.broker.metrics.BrokerMonitoring}). Collecting must
 * never delay other work: if a coordinator hangs or a disk stalls, the only effect is that some values are missing from the result.
 */
package org.milena.broker.metrics;
