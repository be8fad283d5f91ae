package org.milena.broker.backup.format;

import org.apache.kafka.common.Uuid;

/** A partition, independent of its topic's name. */
public record PartitionId(Uuid topicId, int index) implements Comparable<PartitionId> {

    public void write(Encoder out) {
        out.uuid(topicId).number(index);
    }

    public static PartitionId read(Decoder in) {
        return new PartitionId(in.uuid(), in.integer());
    }

    @Override
    public int compareTo(PartitionId other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(index, other.index);
    }
}
