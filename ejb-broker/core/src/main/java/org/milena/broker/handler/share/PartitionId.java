package org.milena.broker.handler.share;

import org.apache.kafka.common.Uuid;

/** A partition as the share APIs identify it. */
record PartitionId(Uuid topicId, int index) {
}
