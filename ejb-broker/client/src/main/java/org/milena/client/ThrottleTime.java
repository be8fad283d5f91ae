package org.milena.client;

import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Reads {@code throttle_time_ms} from the responses that this client uses. Kafka's message classes have no common interface for it. */
final class ThrottleTime {

    private ThrottleTime() {
    }

    static int millis(ApiKeys api, ApiMessage response) {
        return switch (api) {
            case PRODUCE -> ((ProduceResponseData) response).throttleTimeMs();
            case FETCH -> ((FetchResponseData) response).throttleTimeMs();
            case METADATA -> ((MetadataResponseData) response).throttleTimeMs();
            case LIST_OFFSETS -> ((ListOffsetsResponseData) response).throttleTimeMs();
            case FIND_COORDINATOR -> ((FindCoordinatorResponseData) response).throttleTimeMs();
            case OFFSET_COMMIT -> ((OffsetCommitResponseData) response).throttleTimeMs();
            case OFFSET_FETCH -> ((OffsetFetchResponseData) response).throttleTimeMs();
            case CONSUMER_GROUP_HEARTBEAT -> ((ConsumerGroupHeartbeatResponseData) response).throttleTimeMs();
            case CONSUMER_GROUP_DESCRIBE -> ((ConsumerGroupDescribeResponseData) response).throttleTimeMs();
            case INIT_PRODUCER_ID -> ((InitProducerIdResponseData) response).throttleTimeMs();
            case TXN_OFFSET_COMMIT -> ((TxnOffsetCommitResponseData) response).throttleTimeMs();
            case END_TXN -> ((EndTxnResponseData) response).throttleTimeMs();
            case LIST_TRANSACTIONS -> ((ListTransactionsResponseData) response).throttleTimeMs();
            case CREATE_TOPICS -> ((CreateTopicsResponseData) response).throttleTimeMs();
            case DESCRIBE_CONFIGS -> ((DescribeConfigsResponseData) response).throttleTimeMs();
            case INCREMENTAL_ALTER_CONFIGS -> ((IncrementalAlterConfigsResponseData) response).throttleTimeMs();
            case SHARE_GROUP_HEARTBEAT -> ((ShareGroupHeartbeatResponseData) response).throttleTimeMs();
            case SHARE_GROUP_DESCRIBE -> ((ShareGroupDescribeResponseData) response).throttleTimeMs();
            case SHARE_FETCH -> ((ShareFetchResponseData) response).throttleTimeMs();
            case SHARE_ACKNOWLEDGE -> ((ShareAcknowledgeResponseData) response).throttleTimeMs();
            default -> 0;
        };
    }
}
