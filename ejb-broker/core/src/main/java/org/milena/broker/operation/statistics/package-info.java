/**
 * Collects the statistics that each broker has only in its own memory, such as topic sizes, rates and cache use.
 * {@link org.milena.broker.operation.statistics.PeerStatistics} requests them from the other brokers with private requests. A broker that does not
 * respond is omitted.
 */
package org.milena.broker.operation.statistics;
