package org.milena.broker.group.streams;

import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;

/**
 * The result of a StreamsGroupHeartbeat.
 *
 * @param missingTopics the internal topics that the handler is to create in the caller's name. They are shared, and must be duplicated before use
 */
public record HeartbeatOutcome(StreamsGroupHeartbeatResponseData response, List<CreatableTopic> missingTopics) {
}
