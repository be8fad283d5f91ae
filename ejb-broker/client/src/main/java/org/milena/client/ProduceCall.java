package org.milena.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.protocol.PrivateProduceFields;

/** One Produce request under way: batches of different partitions for one leader. */
final class ProduceCall {

    private static final short ALL_IN_SYNC = -1;
    /** From here on topics go by id. */
    private static final int TOPIC_IDS = 13;

    private final short version;
    private final boolean durable;
    private final List<Batch> batches = new ArrayList<>();
    private BrokerConnection.Answer<ApiMessage> answer;

    private ProduceCall(short version, boolean durable) {
        this.version = version;
        this.durable = durable;
    }

    /**
     * Sends the batches in as many requests as {@code max.request.size} makes of them, all at once.
     *
     * @param transactionalId of the transaction that they belong to, or null
     * @param durable         see {@link PrivateProduceFields#DURABLE_TAG}
     * @throws ClientException the broker does not serve what is needed; nothing was sent
     */
    static List<ProduceCall> send(ClientConfig config, BrokerConnection broker, String transactionalId, boolean durable, List<Batch> batches)
            throws ClientException {
        short version = broker.version(ApiKeys.PRODUCE, 12, TOPIC_IDS);
        List<ProduceCall> calls = new ArrayList<>();
        long room = 0;
        for (Batch batch : batches) {
            if (calls.isEmpty() || room < batch.bytes()) {
                calls.add(new ProduceCall(version, durable));
                room = config.maxRequestBytes();
            }
            calls.get(calls.size() - 1).batches.add(batch);
            room -= batch.bytes();
        }
        calls.forEach(call -> call.answer = broker.send(call.encode(broker, transactionalId, config.requestTimeoutMs())));
        return calls;
    }

    /** Adds the batches as one request. If the broker serves it, each batch is handed to one of the two. */
    static void addTo(RequestChain chain, ClientConfig config, String transactionalId, List<Batch> batches,
                      BiConsumer<Batch, PartitionProduceResponse> answered, BiConsumer<Batch, ClientException> failed) throws ClientException {
        ProduceCall call = new ProduceCall(chain.broker().version(ApiKeys.PRODUCE, 12, TOPIC_IDS), false);
        call.batches.addAll(batches);
        chain.add(call.encode(chain.broker(), transactionalId, config.requestTimeoutMs()), response -> call.handOut(response, answered, failed));
    }

    private BrokerConnection.Call<ApiMessage> encode(BrokerConnection broker, String transactionalId, int timeoutMs) {
        Map<String, TopicProduceData> byTopic = new LinkedHashMap<>();
        for (Batch batch : batches) {
            batch.attempted();
            byTopic.computeIfAbsent(batch.topic(), name -> version >= TOPIC_IDS ? new TopicProduceData().setTopicId(batch.topicId())
                            : new TopicProduceData().setName(name))
                    .partitionData().add(new PartitionProduceData().setIndex(batch.partition()).setRecords(batch.encoded()));
        }
        ProduceRequestData request = new ProduceRequestData().setTransactionalId(transactionalId).setAcks(ALL_IN_SYNC).setTimeoutMs(timeoutMs);
        byTopic.values().forEach(request.topicData()::add);
        if (durable) {
            request.unknownTaggedFields().add(new RawTaggedField(PrivateProduceFields.DURABLE_TAG, new byte[0]));
        }
        return broker.call(ApiKeys.PRODUCE, version, request);
    }

    /** Waits, and hands each batch to one of the two. */
    void await(Deadline deadline, BiConsumer<Batch, PartitionProduceResponse> answered, BiConsumer<Batch, ClientException> failed) {
        try {
            handOut(answer.await(deadline), answered, failed);
        } catch (ClientException e) {
            batches.forEach(batch -> failed.accept(batch, e));
        }
    }

    private void handOut(ApiMessage response, BiConsumer<Batch, PartitionProduceResponse> answered, BiConsumer<Batch, ClientException> failed) {
        List<Batch> missing = new ArrayList<>(batches);
        for (TopicProduceResponse topic : ((ProduceResponseData) response).responses()) {
            for (PartitionProduceResponse partition : topic.partitionResponses()) {
                Batch batch = find(topic, partition.index());
                if (batch != null && missing.remove(batch)) {
                    answered.accept(batch, partition);
                }
            }
        }
        for (Batch batch : missing) {
            failed.accept(batch, ClientException.unanswered("The Produce response does not include the partition", null));
        }
    }

    private Batch find(TopicProduceResponse topic, int partition) {
        for (Batch batch : batches) {
            boolean same = version >= TOPIC_IDS ? batch.topicId().equals(topic.topicId()) : batch.topic().equals(topic.name());
            if (same && batch.partition() == partition) {
                return batch;
            }
        }
        return null;
    }
}
