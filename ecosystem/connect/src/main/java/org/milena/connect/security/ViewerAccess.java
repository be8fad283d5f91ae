package org.milena.connect.security;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorOffset;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorOffsets;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorType;
import org.apache.kafka.connect.runtime.rest.entities.TaskInfo;
import org.apache.kafka.connect.util.SinkUtils;
import org.milena.service.Caller;
import org.milena.service.ServiceOperations;

/**
 * What a user sees of the connectors that it cannot manage: only those whose topics it may describe, and of them only {@link HarmlessValues}.
 *
 * @param herder Kafka's own
 */
record ViewerAccess(Caller caller, Herder herder, ServiceOperations operations) {

    private static final List<String> TOPIC_KEYS = List.of("topics", "topic", "errors.deadletterqueue.topic.name");

    boolean manages(Map<String, String> stored) {
        return caller.has(Caller.SERVICE) || caller.has(Caller.MANAGE) && ConfigChanges.mayChange(caller, stored);
    }

    /** @param connectors the stored configs by name */
    List<String> visible(Map<String, Map<String, String>> connectors) {
        Map<String, Set<String>> topics = new LinkedHashMap<>();
        connectors.forEach((name, stored) -> topics.put(name, manages(stored) ? Set.of() : topicsOf(name, stored)));
        Set<String> allowed = allowed(AclOperation.DESCRIBE, topics.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        return topics.keySet().stream().filter(name -> allowed.containsAll(topics.get(name))).toList();
    }

    /** A connector whose topics are not known yet may use any. */
    private Set<String> topicsOf(String connector, Map<String, String> stored) {
        Set<String> topics = new HashSet<>(herder.connectorActiveTopics(connector).topics());
        TOPIC_KEYS.stream().map(stored::get).filter(Objects::nonNull).flatMap(list -> Arrays.stream(list.split(","))).map(String::strip)
                .filter(topic -> !topic.isEmpty()).forEach(topics::add);
        return topics.isEmpty() ? Set.of(ServiceOperations.ANY_TOPIC) : topics;
    }

    private Set<String> allowed(AclOperation operation, Set<String> topics) {
        return topics.isEmpty() ? topics : operations.authorize(caller.grant(), operation, ResourceType.TOPIC, topics);
    }

    /** @param result of the herder, after {@link Redaction} */
    @SuppressWarnings("unchecked")
    Object restrict(String connector, Object result) {
        if (result instanceof ConnectorInfo info) {
            return new ConnectorInfo(info.name(), HarmlessValues.mask(info.config()), info.tasks(), info.type());
        } else if (result instanceof ConnectorStateInfo status) {
            return Redaction.withTraces(status, HarmlessValues::trace);
        } else if (result instanceof ConnectorStateInfo.TaskState task) {
            return Redaction.withTrace(task, HarmlessValues::trace);
        } else if (result instanceof Map<?, ?> config) {
            return HarmlessValues.mask((Map<String, String>) config);
        } else if (result instanceof List<?> tasks) {
            return ((List<TaskInfo>) tasks).stream().map(task -> new TaskInfo(task.id(), HarmlessValues.mask(task.config()))).toList();
        } else if (result instanceof ConnectorOffsets offsets) {
            ConnectorInfo info = herder.connectorInfo(connector);
            return new ConnectorOffsets(info == null ? List.of() : info.type() == ConnectorType.SINK ? ofSink(offsets) : ofSource(info, offsets));
        }
        return result;
    }

    /** The group may have offsets for topics that the sink no longer reads. */
    private List<ConnectorOffset> ofSink(ConnectorOffsets offsets) {
        Set<String> allowed = allowed(AclOperation.DESCRIBE, offsets.offsets().stream().map(ViewerAccess::topic).collect(Collectors.toSet()));
        return offsets.offsets().stream().filter(offset -> allowed.contains(topic(offset))).toList();
    }

    private static String topic(ConnectorOffset ofSink) {
        return String.valueOf(ofSink.partition().get(SinkUtils.KAFKA_TOPIC_KEY));
    }

    /** A text may be a URL with a password, and a number the key of a row. */
    private List<ConnectorOffset> ofSource(ConnectorInfo info, ConnectorOffsets offsets) {
        Set<String> topics = topicsOf(info.name(), info.config());
        boolean reads = allowed(AclOperation.READ, topics).containsAll(topics);
        return offsets.offsets().stream().map(offset -> new ConnectorOffset(mask(offset.partition(), reads), mask(offset.offset(), reads))).toList();
    }

    private static Map<String, ?> mask(Map<String, ?> values, boolean keepNumbers) {
        if (values == null) {
            return null;
        }
        Map<String, Object> masked = new LinkedHashMap<>(values);
        masked.replaceAll((key, value) -> value == null || value instanceof Boolean || keepNumbers && value instanceof Number ? value : Secrets.MASK);
        return masked;
    }
}
