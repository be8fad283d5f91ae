package org.milena.broker.replication;

import org.apache.kafka.common.Uuid;

/**
 * A partition's log that a broker has open.
 *
 * @param latestEpoch in which it was written to; -1 when it never was
 * @param logEnd      offset after its last record
 * @param ledEpoch    in which the broker leads the partition now; -1 when it does not
 * @param writable    clients may write to it: its disk has space
 * @param copies      it takes what its leader has: there is some space at least
 */
public record HeldReplica(Uuid topicId, int partition, int latestEpoch, long logEnd, int ledEpoch, boolean writable, boolean copies) {
}
