/**
 * ListOffsets and OffsetForLeaderEpoch, which look up an offset by timestamp or leader epoch, and the private DescribeBacklogs, which gives operators
 * a consumer's lag. The handlers query the partition and must not depend on segments or indexes.
 */
package org.milena.broker.handler.offsets;
