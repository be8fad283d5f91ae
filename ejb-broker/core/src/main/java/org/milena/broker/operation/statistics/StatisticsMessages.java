package org.milena.broker.operation.statistics;

import static org.milena.protocol.schema.StatisticsSchemas.ABSENT;
import static org.milena.protocol.schema.StatisticsSchemas.ALL_GROUPS;
import static org.milena.protocol.schema.StatisticsSchemas.ALL_TOPICS;
import static org.milena.protocol.schema.StatisticsSchemas.BEHIND;
import static org.milena.protocol.schema.StatisticsSchemas.BROKER;
import static org.milena.protocol.schema.StatisticsSchemas.BYTES;
import static org.milena.protocol.schema.StatisticsSchemas.BYTE_RATE;
import static org.milena.protocol.schema.StatisticsSchemas.COMPACT;
import static org.milena.protocol.schema.StatisticsSchemas.COMPLETE;
import static org.milena.protocol.schema.StatisticsSchemas.DELETE;
import static org.milena.protocol.schema.StatisticsSchemas.END;
import static org.milena.protocol.schema.StatisticsSchemas.GROUPS_REQUEST_V1;
import static org.milena.protocol.schema.StatisticsSchemas.GROUPS_RESPONSE;
import static org.milena.protocol.schema.StatisticsSchemas.GROUPS_RESPONSE_V1;
import static org.milena.protocol.schema.StatisticsSchemas.HELD;
import static org.milena.protocol.schema.StatisticsSchemas.LAGS;
import static org.milena.protocol.schema.StatisticsSchemas.MEMBERS;
import static org.milena.protocol.schema.StatisticsSchemas.MISSED;
import static org.milena.protocol.schema.StatisticsSchemas.NAME;
import static org.milena.protocol.schema.StatisticsSchemas.PARTITION;
import static org.milena.protocol.schema.StatisticsSchemas.PARTITIONS;
import static org.milena.protocol.schema.StatisticsSchemas.RECORDS;
import static org.milena.protocol.schema.StatisticsSchemas.RECORD_RATE;
import static org.milena.protocol.schema.StatisticsSchemas.RETENTION_BYTES;
import static org.milena.protocol.schema.StatisticsSchemas.RETENTION_MS;
import static org.milena.protocol.schema.StatisticsSchemas.STANDING;
import static org.milena.protocol.schema.StatisticsSchemas.START;
import static org.milena.protocol.schema.StatisticsSchemas.STATE;
import static org.milena.protocol.schema.StatisticsSchemas.TOPICS_RESPONSE;
import static org.milena.protocol.schema.StatisticsSchemas.TYPE;
import static org.milena.protocol.schema.StatisticsSchemas.UNAVAILABLE;
import static org.milena.protocol.schema.StatisticsSchemas.UNCOMMITTED;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.UnreadRecords;

/**
 * Reads and writes the responses to TopicStatistics and GroupStatistics, two of Milena's own inter-broker APIs. They carry {@link TopicStatistics}
 * and {@link GroupLag}. Among the fields, {@code BEHIND} lists the lagging followers, {@code HELD} says that retention is suspended, {@code ABSENT}
 * is the time without members, and {@code STANDING} is the time since the last offset commit.
 */
public final class StatisticsMessages {

    private StatisticsMessages() {
    }

    /** Writes a TopicStatistics response. */
    public static Struct topicsResponse(Map<String, TopicStatistics> topics) {
        Struct response = new Struct(TOPICS_RESPONSE);
        return response.set(ALL_TOPICS.name, topics.entrySet().stream().map(entry -> {
            TopicStatistics statistics = entry.getValue();
            Retention retention = statistics.retention();
            Struct topic = response.instance(ALL_TOPICS.name).set(NAME.name, entry.getKey()).set(BYTES.name, statistics.bytes())
                    .set(RECORD_RATE.name, statistics.rate().records()).set(BYTE_RATE.name, statistics.rate().bytes())
                    .set(DELETE.name, retention.delete()).set(COMPACT.name, retention.compact()).set(RETENTION_MS.name, retention.ms())
                    .set(RETENTION_BYTES.name, retention.bytes()).set(HELD.name, retention.held());
            topic.set(BEHIND.name, statistics.laggingFollowers().stream().map(follower -> topic.instance(BEHIND.name)
                    .set(PARTITION.name, follower.partition()).set(BROKER.name, follower.broker()).set(RECORDS.name, follower.behind())).toArray());
            return topic.set(PARTITIONS.name, statistics.partitions().entrySet().stream().map(partition -> topic.instance(PARTITIONS.name)
                    .set(PARTITION.name, partition.getKey()).set(START.name, partition.getValue().start())
                    .set(END.name, partition.getValue().end())).toArray());
        }).toArray());
    }

    /** Reads a TopicStatistics response. */
    static Map<String, TopicStatistics> readTopics(Struct response) {
        Map<String, TopicStatistics> topics = new HashMap<>();
        array(response, ALL_TOPICS).forEach(topic -> {
            Map<Integer, Readable> partitions = new HashMap<>();
            array(topic, PARTITIONS).forEach(partition ->
                    partitions.put(partition.getInt(PARTITION.name), new Readable(partition.getLong(START.name), partition.getLong(END.name))));
            topics.put(topic.getString(NAME.name), new TopicStatistics(topic.getLong(BYTES.name),
                    new TopicRates.Rate((Double) topic.get(RECORD_RATE.name), (Double) topic.get(BYTE_RATE.name)),
                    new Retention((Boolean) topic.get(DELETE.name), (Boolean) topic.get(COMPACT.name), topic.getLong(RETENTION_MS.name),
                            topic.getLong(RETENTION_BYTES.name), (Boolean) topic.get(HELD.name)), partitions,
                    array(topic, BEHIND).map(follower -> new Follower(follower.getInt(PARTITION.name), follower.getInt(BROKER.name),
                            follower.getLong(RECORDS.name))).toList()));
        });
        return topics;
    }

    /** Writes a GroupStatistics response. */
    public static Struct groupsResponse(Struct request, Collection<GroupLag> groups, boolean complete) {
        Struct response = request.schema() == GROUPS_REQUEST_V1 ? new Struct(GROUPS_RESPONSE_V1).set(COMPLETE.name, complete)
                : new Struct(GROUPS_RESPONSE);
        return response.set(ALL_GROUPS.name, groups.stream().map(group -> {
            Struct groupStruct = response.instance(ALL_GROUPS.name).set(NAME.name, group.groupId()).set(TYPE.name, group.type().name())
                    .set(STATE.name, group.state()).set(MEMBERS.name, group.members()).set(ABSENT.name, group.absentMs())
                    .set(STANDING.name, group.unread().sinceCommitMs());
            if (groupStruct.hasField(UNCOMMITTED.name)) {
                groupStruct.set(UNCOMMITTED.name, writeCounts(groupStruct, UNCOMMITTED, group.unread().uncommittedByTopic()))
                        .set(UNAVAILABLE.name, group.unread().unavailableTopics().toArray());
            }
            return groupStruct.set(LAGS.name, writeCounts(groupStruct, LAGS, group.lagByTopic()))
                    .set(MISSED.name, writeCounts(groupStruct, MISSED, group.unread().missedByTopic()));
        }).toArray());
    }

    private static Object[] writeCounts(Struct group, Field field, Map<String, Long> byTopic) {
        return byTopic.entrySet().stream().map(topic -> group.instance(field.name).set(NAME.name, topic.getKey())
                .set(RECORDS.name, topic.getValue())).toArray();
    }

    /** Reads a GroupStatistics response. */
    static List<GroupLag> readGroups(Struct response) {
        return array(response, ALL_GROUPS).map(group -> new GroupLag(group.getString(NAME.name), Group.Type.valueOf(group.getString(TYPE.name)),
                group.getString(STATE.name), group.getInt(MEMBERS.name), group.getLong(ABSENT.name), readUnread(group))).toList();
    }

    /** Release 0.4 does not tell. */
    static boolean hasAllGroups(Struct response) {
        return !response.hasField(COMPLETE.name) || (Boolean) response.get(COMPLETE.name);
    }

    private static UnreadRecords readUnread(Struct group) {
        boolean isV1 = group.hasField(UNCOMMITTED.name);
        return new UnreadRecords(readCounts(group, LAGS), readCounts(group, MISSED), group.getLong(STANDING.name),
                isV1 ? readCounts(group, UNCOMMITTED) : Map.of(),
                isV1 ? Arrays.stream(group.getArray(UNAVAILABLE.name)).map(String.class::cast).collect(Collectors.toSet()) : Set.of());
    }

    private static Map<String, Long> readCounts(Struct group, Field field) {
        Map<String, Long> byTopic = new HashMap<>();
        array(group, field).forEach(topic -> byTopic.put(topic.getString(NAME.name), topic.getLong(RECORDS.name)));
        return byTopic;
    }

    private static Stream<Struct> array(Struct struct, Field field) {
        return Arrays.stream(struct.getArray(field.name)).map(each -> (Struct) each);
    }
}
