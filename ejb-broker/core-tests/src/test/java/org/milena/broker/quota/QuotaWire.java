package org.milena.broker.quota;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The requests of the throttling tests. */
final class QuotaWire {

    private QuotaWire() {
    }

    static ProduceRequestData produce(String topic, int acks, int bytes) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(60_000);
        request.topicData().add(new TopicProduceData().setName(topic).setPartitionData(List.of(
                new PartitionProduceData().setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]))))));
        return request;
    }

    static FetchRequestData fetch(String topic, long offset, int session, int epoch) {
        return new FetchRequestData().setSessionId(session).setSessionEpoch(epoch).setTopics(List.of(new FetchTopic().setTopic(topic)
                .setPartitions(List.of(new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1 << 20)))));
    }

    static CreateTopicsRequestData create(int partitions, String... topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(60_000);
        for (String topic : topics) {
            request.topics().add(new CreatableTopic().setName(topic).setNumPartitions(partitions).setReplicationFactor((short) 1));
        }
        return request;
    }

    /** For one write, so that the broker receives the frames together. */
    static ByteBuffer concat(ByteBuffer first, ByteBuffer second) {
        return ByteBuffer.allocate(first.remaining() + second.remaining()).put(first).put(second).flip();
    }
}
