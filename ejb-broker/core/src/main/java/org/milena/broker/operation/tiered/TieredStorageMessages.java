package org.milena.broker.operation.tiered;

import static org.milena.protocol.schema.TieredStorageSchemas.ENABLED;
import static org.milena.protocol.schema.TieredStorageSchemas.KIND;
import static org.milena.protocol.schema.TieredStorageSchemas.LAG_BYTES;
import static org.milena.protocol.schema.TieredStorageSchemas.LAG_SEGMENTS;
import static org.milena.protocol.schema.TieredStorageSchemas.LEADERS;
import static org.milena.protocol.schema.TieredStorageSchemas.LOCAL_BYTES;
import static org.milena.protocol.schema.TieredStorageSchemas.LOCAL_START_OFFSET;
import static org.milena.protocol.schema.TieredStorageSchemas.MESSAGE;
import static org.milena.protocol.schema.TieredStorageSchemas.PARTITION;
import static org.milena.protocol.schema.TieredStorageSchemas.PROBLEMS;
import static org.milena.protocol.schema.TieredStorageSchemas.REMOTE_BYTES;
import static org.milena.protocol.schema.TieredStorageSchemas.RESPONSE;
import static org.milena.protocol.schema.TieredStorageSchemas.TOPIC;
import static org.milena.protocol.schema.TieredStorageSchemas.TOTAL_BYTES;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.operation.tiered.BrokerShare.Leader;
import org.milena.broker.operation.tiered.BrokerShare.Problem;

/** Reads and writes the response to DescribeTieredStorage. */
final class TieredStorageMessages {

    private static final TopicPartition WHOLE_BROKER = new TopicPartition("", -1);

    private TieredStorageMessages() {
    }

    static Struct response(BrokerShare share) {
        Struct response = new Struct(RESPONSE).set(ENABLED.name, share.isEnabled());
        response.set(LEADERS.name, share.leaders().entrySet().stream().map(each -> {
            Usage usage = each.getValue().usage();
            return entry(response, LEADERS, each.getKey()).set(LOCAL_START_OFFSET.name, each.getValue().localStartOffset())
                    .set(LOCAL_BYTES.name, usage.localBytes()).set(REMOTE_BYTES.name, usage.remoteBytes()).set(TOTAL_BYTES.name, usage.totalBytes())
                    .set(LAG_BYTES.name, usage.lagBytes()).set(LAG_SEGMENTS.name, usage.lagSegments());
        }).toArray());
        return response.set(PROBLEMS.name, share.problems().stream()
                .map(each -> entry(response, PROBLEMS, each.partition() == null ? WHOLE_BROKER : each.partition())
                        .set(KIND.name, each.kind().name()).set(MESSAGE.name, each.message())).toArray());
    }

    private static Struct entry(Struct response, Field array, TopicPartition partition) {
        return response.instance(array.name).set(TOPIC.name, partition.topic()).set(PARTITION.name, partition.partition());
    }

    static BrokerShare share(Struct response) {
        return new BrokerShare((Boolean) response.get(ENABLED.name),
                entries(response, LEADERS).collect(Collectors.toMap(TieredStorageMessages::partition, TieredStorageMessages::leader)),
                entries(response, PROBLEMS).map(TieredStorageMessages::problem).toList());
    }

    private static Stream<Struct> entries(Struct response, Field array) {
        return Arrays.stream(response.getArray(array.name)).map(each -> (Struct) each);
    }

    private static TopicPartition partition(Struct entry) {
        return new TopicPartition(entry.getString(TOPIC.name), entry.getInt(PARTITION.name));
    }

    private static Leader leader(Struct entry) {
        return new Leader(entry.getLong(LOCAL_START_OFFSET.name), new Usage(entry.getLong(LOCAL_BYTES.name), entry.getLong(REMOTE_BYTES.name),
                entry.getLong(TOTAL_BYTES.name), entry.getLong(LAG_BYTES.name), entry.getLong(LAG_SEGMENTS.name)));
    }

    /** A kind of a later release counts as a problem of the bucket. */
    private static Problem problem(Struct entry) {
        TopicPartition partition = partition(entry);
        ProblemKind kind = Stream.of(ProblemKind.values()).filter(each -> each.name().equals(entry.getString(KIND.name))).findFirst()
                .orElse(ProblemKind.BUCKET);
        return new Problem(partition.equals(WHOLE_BROKER) ? null : partition, kind, entry.getString(MESSAGE.name));
    }
}
