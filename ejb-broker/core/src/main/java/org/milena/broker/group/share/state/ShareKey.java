package org.milena.broker.group.share.state;

import org.apache.kafka.common.Uuid;

/** Identifies a share-partition: one share group's view of one partition. */
public record ShareKey(String groupId, Uuid topicId, int partition) {

    @Override
    public String toString() {
        return "partition " + partition + " of topic " + topicId + " in share group " + groupId;
    }
}
