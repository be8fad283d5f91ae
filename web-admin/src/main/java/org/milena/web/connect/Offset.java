package org.milena.web.connect;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Comparator;

/**
 * A connector's position in one partition. A source defines both objects itself; a sink's have a Kafka topic, partition and offset.
 *
 * @param offset null resets the partition
 */
public record Offset(JsonObject partition, JsonObject offset) {

    static final Comparator<Offset> ORDER = Comparator.comparing(Offset::topic).thenComparingLong(Offset::kafkaPartition)
            .thenComparing(Offset::partitionJson);

    private static final String TOPIC = "kafka_topic";
    private static final String PARTITION = "kafka_partition";
    private static final String OFFSET = "kafka_offset";

    static Offset of(JsonObject json) {
        return new Offset(Fields.object(json, "partition"), Fields.object(json, "offset"));
    }

    public static JsonObject sinkPartition(String topic, int partition) {
        return Json.createObjectBuilder().add(TOPIC, topic).add(PARTITION, partition).build();
    }

    public static JsonObject sinkOffset(long offset) {
        return Json.createObjectBuilder().add(OFFSET, offset).build();
    }

    JsonObject toJson() {
        return Json.createObjectBuilder().add("partition", partition).add("offset", offset == null ? JsonValue.NULL : offset).build();
    }

    public String topic() {
        return Fields.text(partition, TOPIC);
    }

    public long kafkaPartition() {
        return Fields.count(partition, PARTITION);
    }

    public String partitionJson() {
        return partition.toString();
    }

    /** As it is shown and edited: a sink's as a number, a source's as JSON. */
    public String text(boolean sink) {
        return sink ? String.valueOf(Fields.count(offset, OFFSET)) : offset.toString();
    }
}
