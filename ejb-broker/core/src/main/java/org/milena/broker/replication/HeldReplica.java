package org.milena.broker.replication;

import org.apache.kafka.common.Uuid;

/**
 * A replica whose log is open on a broker, as that broker reports it to the controller.
 *
 * @param latestEpoch  the latest leader epoch in which the log was written to; -1 if it never was
 * @param ledEpoch     the leader epoch in which the broker currently leads the partition; -1 if it is not the leader
 * @param writable     whether the disk has enough space for appends from clients
 * @param canReplicate whether the disk has enough space for appends from the leader; these require less free space than appends from clients
 */
public record HeldReplica(Uuid topicId, int partition, int latestEpoch, long logEndOffset, int ledEpoch, boolean writable,
                          boolean canReplicate) {
}
