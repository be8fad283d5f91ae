package org.milena.broker.handler.share;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiError;
import org.milena.protocol.PrivateAcknowledgeTypes;

/** Builds the response to a ShareFetch. It lists the partitions that the request names, and those of the session that have records or an error. */
final class ShareFetchResponse {

    private final ShareSession session;
    private final LeaderLookup lookup;
    private final Acknowledgements acknowledgements;
    private final Map<PartitionId, PartitionData> partitions = new LinkedHashMap<>();
    private boolean hasErrors;

    ShareFetchResponse(ShareSession session, LeaderLookup lookup, List<PartitionId> named, Acknowledgements acknowledgements) {
        this.session = session;
        this.lookup = lookup;
        this.acknowledgements = acknowledgements;
        named.forEach(this::partition);
    }

    private PartitionData partition(PartitionId id) {
        return partitions.computeIfAbsent(id, same -> new PartitionData().setPartitionIndex(id.index()).setRecords(MemoryRecords.EMPTY));
    }

    /** Reports a failure with one of the codes that Kafka's client handles. It throws IllegalStateException for any other. */
    Errors fail(PartitionId id, Throwable failure) {
        ApiError error = ApiError.fromThrowable(failure);
        Errors code = switch (error.error()) {
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, TOPIC_AUTHORIZATION_FAILED,
                    CORRUPT_MESSAGE -> error.error();
            case GROUP_ID_NOT_FOUND -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
        partition(id).setErrorCode(code.code()).setErrorMessage(error.message());
        hasErrors = true;
        return code;
    }

    void reportLockLimit(PartitionId id) {
        partition(id).unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.LOCK_LIMIT_TAG, new byte[0]));
    }

    /** Whether a partition could not be fetched. */
    boolean hasErrors() {
        return hasErrors;
    }

    ShareFetchResponseData build(List<Delivery> deliveries) {
        for (Delivery each : deliveries) {
            PartitionData data = partition(each.id()).setRecords(each.batches()).setAcquiredRecords(each.acquisition().ranges());
            if (each.acquisition().takesExpired()) {
                data.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.TAKES_EXPIRED_TAG, new byte[0]));
            }
        }
        acknowledgements.results().forEach((id, error) ->
                partition(id).setAcknowledgeErrorCode(error.error().code()).setAcknowledgeErrorMessage(error.message()));
        ShareFetchResponseData response = new ShareFetchResponseData().setAcquisitionLockTimeoutMs(session.lockDurationMs());
        partitions.forEach((id, data) -> {
            ShareFetchableTopicResponse topic = response.responses().find(id.topicId());
            if (topic == null) {
                topic = new ShareFetchableTopicResponse().setTopicId(id.topicId());
                response.responses().add(topic);
            }
            lookup.reportLeader(id, data.errorCode() != 0 ? data.errorCode() : data.acknowledgeErrorCode(),
                    (broker, epoch) -> data.currentLeader().setLeaderId(broker).setLeaderEpoch(epoch));
            topic.partitions().add(data);
        });
        lookup.reportEndpoints((broker, host, port, rack) ->
                response.nodeEndpoints().add(new NodeEndpoint().setNodeId(broker).setHost(host).setPort(port).setRack(rack)));
        return response;
    }
}
