package org.milena.broker.handler.produce;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.ManualTime;
import org.milena.testing.Wait;

/** A partition begins to serve between the first two batches of an idempotent producer. The clock stands still, so no refusal expires. */
class FirstBatchOrderTest {

    private static final int VERSION = 9;

    private static PartitionProduceResponse produce(WireClient wire, long producerId, int sequence) throws IOException {
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, sequence, new SimpleRecord(new byte[1]));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(120_000);
        request.topicData().add(new ProduceRequestData.TopicProduceData().setName("orders")
                .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(batch))));
        ProduceResponseData response = (ProduceResponseData) wire.call(ApiKeys.PRODUCE, VERSION, request);
        return response.responses().iterator().next().partitionResponses().get(0);
    }

    @Test
    void theSecondBatchWaitsForTheRetryOfTheFirst(@TempDir Path dir) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of(), Thread::new, new ManualTime());
             Admin admin = Admin.create(broker.properties()); WireClient wire = new WireClient(broker.port())) {
            admin.listTopics().names().get();
            assertThat(produce(wire, 5, 0).errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            Wait.until("the partition serves another producer", () -> produce(wire, 6, 0).errorCode() == Errors.NONE.code());

            assertThat(produce(wire, 5, 1).errorCode()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS.code());
            assertThat(produce(wire, 5, 0).baseOffset()).isEqualTo(1);
            assertThat(produce(wire, 5, 1).baseOffset()).isEqualTo(2);
        }
    }
}
