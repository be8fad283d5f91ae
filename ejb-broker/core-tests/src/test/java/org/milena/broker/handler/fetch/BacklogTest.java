package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;

/** Who has much to catch up with waits for no more, even if no answer can be as large as he wants it at least. */
class BacklogTest {

    private static final int MIB = 1 << 20;
    /** Ten of them are a little less than 1 MiB. */
    private static final int BATCH_BYTES = 100_000;
    private static final int BATCHES = 52;
    private static final int NEVER_MS = 3_600_000;

    @TempDir
    private Path dir;

    @Test
    void wholeBatchesDoNotFillTheLimitOfAPartition() throws Exception {
        catchUp(1, MIB, Map.of());
    }

    @Test
    void anAnswerEndsWhereASegmentDoes() throws Exception {
        catchUp(1, MIB, Map.of("log.segment.bytes", Integer.toString(26 * (BATCH_BYTES + 1000))));
    }

    @Test
    void withSeveralLogDirectoriesAnAnswerHoldsLess() throws Exception {
        catchUp(2, 2 * MIB, Map.of("log.dirs", dir.resolve("a") + "," + dir.resolve("b")));
    }

    private void catchUp(int partitions, int minBytes, Map<String, String> settings) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), settings);
             Admin admin = Admin.create(broker.properties());
             WireClient client = new WireClient(broker.port())) {
            admin.createTopics(List.of(new NewTopic("t", partitions, (short) 1))).all().get();
            for (int i = 0; i < BATCHES * partitions; i++) {
                produce(client, i % partitions);
            }
            long[] offsets = new long[partitions];
            while (Arrays.stream(offsets).anyMatch(offset -> BATCHES - offset > MIB / BATCH_BYTES)) {
                fetch(client, minBytes, offsets);
            }
        }
    }

    private static void produce(WireClient client, int partition) throws Exception {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[BATCH_BYTES]));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(10_000);
        request.topicData().add(new ProduceRequestData.TopicProduceData().setName("t").setPartitionData(List.of(
                new ProduceRequestData.PartitionProduceData().setIndex(partition).setRecords(batch))));
        ProduceResponseData answer = (ProduceResponseData) client.call(ApiKeys.PRODUCE, 9, request);
        assertThat(answer.responses().iterator().next().partitionResponses().get(0).errorCode()).isZero();
    }

    private static void fetch(WireClient client, int minBytes, long[] offsets) throws Exception {
        List<FetchRequestData.FetchPartition> wanted = new ArrayList<>();
        for (int i = 0; i < offsets.length; i++) {
            wanted.add(new FetchRequestData.FetchPartition().setPartition(i).setFetchOffset(offsets[i]).setPartitionMaxBytes(MIB));
        }
        FetchResponseData answer = (FetchResponseData) client.call(ApiKeys.FETCH, 12, new FetchRequestData().setMinBytes(minBytes)
                .setMaxWaitMs(NEVER_MS).setTopics(List.of(new FetchRequestData.FetchTopic().setTopic("t").setPartitions(wanted))));
        for (FetchResponseData.PartitionData data : answer.responses().get(0).partitions()) {
            for (RecordBatch batch : ((Records) data.records()).batches()) {
                offsets[data.partitionIndex()] = batch.nextOffset();
            }
        }
    }
}
