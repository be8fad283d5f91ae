package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;

class ZstdTopicTest {

    @TempDir
    Path dir;

    @Test
    void aClientThatIsTooOldForZstdIsToldSoAndGetsNoRecords() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("milena.log.dir.min.free", "0"));
             Admin admin = Admin.create(broker.properties());
             var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
             WireClient client = new WireClient(broker.port())) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1).configs(Map.of("compression.type", "zstd")))).all().get();
            producer.send(new ProducerRecord<>("t", "v")).get();
            FetchResponseData.PartitionData old = fetch(client, 9);
            assertThat(Errors.forCode(old.errorCode())).isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
            assertThat(old.records().sizeInBytes()).isZero();
            FetchResponseData.PartitionData recent = fetch(client, 10);
            assertThat(Errors.forCode(recent.errorCode())).isEqualTo(Errors.NONE);
            assertThat(recent.records().sizeInBytes()).isPositive();
        }
    }

    private static FetchResponseData.PartitionData fetch(WireClient client, int version) throws Exception {
        FetchRequestData request = new FetchRequestData().setMaxBytes(1000).setTopics(List.of(new FetchRequestData.FetchTopic().setTopic("t")
                .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(1000)))));
        return ((FetchResponseData) client.call(ApiKeys.FETCH, version, request)).responses().get(0).partitions().get(0);
    }
}
