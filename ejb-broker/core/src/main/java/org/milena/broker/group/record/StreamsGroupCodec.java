package org.milena.broker.group.record;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.Endpoint;
import org.milena.broker.group.record.StreamsGroupValue.Member;
import org.milena.broker.group.record.StreamsGroupValue.Metadata;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.StreamsGroupValue.Target;
import org.milena.broker.group.record.StreamsGroupValue.TargetEpoch;
import org.milena.broker.group.record.StreamsTopology.CopartitionGroup;
import org.milena.broker.group.record.StreamsTopology.InternalTopic;
import org.milena.broker.group.record.StreamsTopology.Subtopology;

/** Encodes and decodes {@link StreamsGroupValue}s, without the version prefix. */
final class StreamsGroupCodec {

    /** The markers in front of a nullable struct. */
    private static final int ABSENT = -1;
    private static final int PRESENT = 1;
    private static final SortedSet<TaskId> NO_WARMUP_TASKS = Collections.emptySortedSet();

    private StreamsGroupCodec() {
    }

    static void encode(RecordOutput out, StreamsGroupValue value) {
        if (value instanceof Metadata v) {
            out.int32(v.epoch()).int64(v.metadataHash());
            if (v.validatedTopologyEpoch() != -1) {
                out.tag0(new RecordOutput().int32(v.validatedTopologyEpoch()).toByteArray());
                return;
            }
        } else if (value instanceof Member v) {
            encodeMember(out, v);
        } else if (value instanceof TargetEpoch v) {
            out.int32(v.assignmentEpoch());
        } else if (value instanceof Target v) {
            encodeTasks(out, v.tasks(), null);
        } else if (value instanceof Current v) {
            out.int32(v.memberEpoch()).int32(v.previousMemberEpoch()).int8(v.state().ordinal() + 1);
            encodeTasks(out, v.assigned(), v.assignmentEpochs());
            encodeTasks(out, v.revoking(), v.assignmentEpochs());
        } else if (value instanceof StreamsTopology v) {
            out.int32(v.epoch()).compactArray(v.subtopologies(), subtopology -> encodeSubtopology(out, subtopology));
        }
        out.noTags();
    }

    private static void encodeMember(RecordOutput out, Member member) {
        out.compactString(member.instanceId()).compactString(member.rackId()).compactString(member.clientId()).compactString(member.clientHost())
                .int32(member.rebalanceTimeoutMs()).int32(member.topologyEpoch()).compactString(member.processId());
        if (member.endpoint() == null) {
            out.int8(ABSENT);
        } else {
            out.int8(PRESENT).compactString(member.endpoint().host()).int16(member.endpoint().port()).noTags();
        }
        encodePairs(out, member.clientTags());
    }

    private static void encodePairs(RecordOutput out, SortedMap<String, String> pairs) {
        out.compactArray(List.copyOf(pairs.entrySet()), pair -> out.compactString(pair.getKey()).compactString(pair.getValue()).noTags());
    }

    /** @param epochs of the active tasks; null if the record has none */
    private static void encodeTasks(RecordOutput out, Tasks tasks, Map<TaskId, Integer> epochs) {
        encodeTaskIds(out, tasks.active(), epochs);
        encodeTaskIds(out, tasks.standby(), null);
        encodeTaskIds(out, NO_WARMUP_TASKS, null);
    }

    private static void encodeTaskIds(RecordOutput out, SortedSet<TaskId> tasks, Map<TaskId, Integer> epochs) {
        out.compactArray(List.copyOf(TaskId.bySubtopology(tasks).entrySet()), entry -> {
            out.compactString(entry.getKey()).compactArray(entry.getValue(), out::int32);
            if (epochs == null) {
                out.noTags();
            } else {
                RecordOutput tag = new RecordOutput();
                tag.compactArray(entry.getValue(), partition -> tag.int32(epochs.get(new TaskId(entry.getKey(), partition))));
                out.tag0(tag.toByteArray());
            }
        });
    }

    private static void encodeSubtopology(RecordOutput out, Subtopology subtopology) {
        Consumer<Short> index = value -> out.int16(value);
        out.compactString(subtopology.id()).compactArray(subtopology.sourceTopics(), out::compactString)
                .compactArray(subtopology.sourceTopicRegex(), out::compactString)
                .compactArray(subtopology.changelogTopics(), topic -> encodeTopic(out, topic))
                .compactArray(subtopology.repartitionSinkTopics(), out::compactString)
                .compactArray(subtopology.repartitionSourceTopics(), topic -> encodeTopic(out, topic))
                .compactArray(subtopology.copartitionGroups(), group -> out.compactArray(group.sourceTopics(), index)
                        .compactArray(group.sourceTopicRegex(), index).compactArray(group.repartitionSourceTopics(), index).noTags())
                .noTags();
    }

    private static void encodeTopic(RecordOutput out, InternalTopic topic) {
        encodePairs(out.compactString(topic.name()).int32(topic.partitions()).int16(topic.replicationFactor()), topic.configs());
        out.noTags();
    }

    static StreamsGroupValue decode(RecordType type, RecordInput in) {
        return switch (type) {
            case STREAMS_GROUP_METADATA -> new Metadata(in.int32(), in.int64(), Objects.requireNonNullElse(in.tags(RecordInput::int32), -1));
            case STREAMS_GROUP_MEMBER_METADATA -> new Member(in.string(), in.string(), in.string(), in.string(), in.int32(), in.int32(), in.string(),
                    in.int8() == ABSENT ? null : struct(in, new Endpoint(in.string(), Short.toUnsignedInt(in.int16()))), pairs(in));
            case STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA -> new TargetEpoch(in.int32());
            case STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER -> new Target(tasks(in, new HashMap<>(), 0));
            case STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT -> current(in);
            case STREAMS_GROUP_TOPOLOGY -> new StreamsTopology(in.int32(), in.array(() -> subtopology(in)));
            default -> throw new IllegalStateException(type + " is not a record of a Streams group");
        };
    }

    /** Skips the tags that end a struct whose fields have been read. */
    private static <T> T struct(RecordInput in, T value) {
        in.skipTags();
        return value;
    }

    private static SortedMap<String, String> pairs(RecordInput in) {
        SortedMap<String, String> pairs = new TreeMap<>();
        in.array(() -> struct(in, Map.entry(in.string(), in.string()))).forEach(pair -> pairs.put(pair.getKey(), pair.getValue()));
        return Collections.unmodifiableSortedMap(pairs);
    }

    /** A state that a later Kafka may add is read as waiting, so that the next heartbeat reconciles the member. */
    private static Current current(RecordInput in) {
        int epoch = in.int32();
        int previousEpoch = in.int32();
        int code = in.int8();
        State state = code >= 1 && code <= State.values().length ? State.values()[code - 1] : State.UNRELEASED_TASKS;
        Map<TaskId, Integer> epochs = new HashMap<>();
        return new Current(epoch, previousEpoch, state, tasks(in, epochs, epoch), tasks(in, epochs, epoch), epochs);
    }

    /** Adds the epochs of the active tasks to {@code epochs}. Kafka 4.1 stored none, so the member's epoch is the default. */
    private static Tasks tasks(RecordInput in, Map<TaskId, Integer> epochs, int defaultEpoch) {
        SortedMap<TaskId, Integer> active = taskIds(in, defaultEpoch);
        SortedMap<TaskId, Integer> standby = taskIds(in, defaultEpoch);
        taskIds(in, defaultEpoch);
        epochs.putAll(active);
        return new Tasks(new TreeSet<>(active.keySet()), new TreeSet<>(standby.keySet()));
    }

    private static SortedMap<TaskId, Integer> taskIds(RecordInput in, int defaultEpoch) {
        SortedMap<TaskId, Integer> tasks = new TreeMap<>();
        in.array(() -> {
            String subtopologyId = in.string();
            List<Integer> partitions = in.array(in::int32);
            List<Integer> epochs = in.tags(tag -> tag.array(tag::int32));
            for (int i = 0; i < partitions.size(); i++) {
                tasks.put(new TaskId(subtopologyId, partitions.get(i)), epochs != null && i < epochs.size() ? epochs.get(i) : defaultEpoch);
            }
            return subtopologyId;
        });
        return tasks;
    }

    private static Subtopology subtopology(RecordInput in) {
        return struct(in, new Subtopology(in.string(), in.array(in::string), in.array(in::string), in.array(() -> topic(in)), in.array(in::string),
                in.array(() -> topic(in)),
                in.array(() -> struct(in, new CopartitionGroup(in.array(in::int16), in.array(in::int16), in.array(in::int16))))));
    }

    private static InternalTopic topic(RecordInput in) {
        return struct(in, new InternalTopic(in.string(), in.int32(), in.int16(), pairs(in)));
    }
}
