/**
 * Samples the lag of the groups that this broker coordinates, and keeps a history in memory. The samples also show which partitions have stalled. The
 * history of a group that another broker coordinates is requested from that broker.
 */
package org.milena.broker.operation.lag;
