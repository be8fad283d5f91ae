package org.milena.broker.operation.lag;

import static org.milena.protocol.schema.LagHistorySchemas.BY_TOPIC;
import static org.milena.protocol.schema.LagHistorySchemas.DURATION;
import static org.milena.protocol.schema.LagHistorySchemas.GROUPS;
import static org.milena.protocol.schema.LagHistorySchemas.GROUP_ID;
import static org.milena.protocol.schema.LagHistorySchemas.GROUP_IDS;
import static org.milena.protocol.schema.LagHistorySchemas.LAGS;
import static org.milena.protocol.schema.LagHistorySchemas.OFFSET;
import static org.milena.protocol.schema.LagHistorySchemas.PARTITION;
import static org.milena.protocol.schema.LagHistorySchemas.PENDING;
import static org.milena.protocol.schema.LagHistorySchemas.PRODUCER_ID;
import static org.milena.protocol.schema.LagHistorySchemas.REQUEST;
import static org.milena.protocol.schema.LagHistorySchemas.RESPONSE;
import static org.milena.protocol.schema.LagHistorySchemas.SAMPLES;
import static org.milena.protocol.schema.LagHistorySchemas.STALLS;
import static org.milena.protocol.schema.LagHistorySchemas.TIMESTAMP;
import static org.milena.protocol.schema.LagHistorySchemas.TOPIC;
import static org.milena.protocol.schema.LagHistorySchemas.TOPICS;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.LagHistory.Stall;
import org.milena.broker.operation.lag.LagSeries.Point;

/** Reads and writes the messages of DescribeLagHistory. */
final class LagHistoryMessages {

    private LagHistoryMessages() {
    }

    static Struct request(List<String> groups, boolean byTopic) {
        return new Struct(REQUEST).set(GROUP_IDS.name, groups.toArray()).set(BY_TOPIC.name, byTopic);
    }

    static List<String> groups(Struct request) {
        return array(request, GROUP_IDS, String.class).toList();
    }

    static boolean isByTopic(Struct request) {
        return (Boolean) request.get(BY_TOPIC.name);
    }

    static Struct response(List<LagSeries> groups) {
        Struct response = new Struct(RESPONSE);
        return response.set(GROUPS.name, groups.stream().map(series -> write(series, response.instance(GROUPS.name))).toArray());
    }

    private static Struct write(LagSeries series, Struct group) {
        return group.set(GROUP_ID.name, series.group()).set(TOPICS.name, series.topics().toArray())
                .set(SAMPLES.name, series.points().stream().map(point -> group.instance(SAMPLES.name).set(TIMESTAMP.name, point.timestamp())
                        .set(LAGS.name, Arrays.stream(point.lags()).boxed().toArray())).toArray())
                .set(STALLS.name, series.stalls().stream().map(stall -> group.instance(STALLS.name).set(TOPIC.name, stall.topic())
                        .set(PARTITION.name, stall.partition()).set(OFFSET.name, stall.offset())
                        .set(DURATION.name, stall.duration().toMillis())).toArray())
                .set(PENDING.name, series.pending().stream().map(offset -> group.instance(PENDING.name).set(TOPIC.name, offset.topic())
                        .set(PARTITION.name, offset.partition()).set(PRODUCER_ID.name, offset.producerId())).toArray());
    }

    static Stream<LagSeries> series(Struct response) {
        return array(response, GROUPS, Struct.class).map(group -> new LagSeries(group.getString(GROUP_ID.name),
                array(group, TOPICS, String.class).toList(),
                array(group, SAMPLES, Struct.class).map(point -> new Point(point.getLong(TIMESTAMP.name),
                        array(point, LAGS, Long.class).mapToLong(Long::longValue).toArray())).toList(),
                array(group, STALLS, Struct.class).map(stall -> new Stall(stall.getString(TOPIC.name), stall.getInt(PARTITION.name),
                        stall.getLong(OFFSET.name), Duration.ofMillis(stall.getLong(DURATION.name)))).toList(),
                array(group, PENDING, Struct.class).map(offset -> new PendingOffset(offset.getString(TOPIC.name), offset.getInt(PARTITION.name),
                        offset.getLong(PRODUCER_ID.name))).toList()));
    }

    private static <T> Stream<T> array(Struct struct, Field field, Class<T> type) {
        return Arrays.stream(struct.getArray(field.name)).map(type::cast);
    }
}
