package org.milena.client;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/**
 * Tests that the consumer rotates the partitions in its fetch requests. Apache Kafka fills a response in request order, and only the first batch in
 * the response may exceed the size limits.
 */
@Timeout(120)
class FetchOrderTest {

    /** Records the order of the partitions in the last fetch request. */
    private static final class FetchRecorder extends Tampering {

        private volatile List<String> last = List.of();

        private FetchRecorder(Dialer dialer) {
            super(dialer);
        }

        @Override
        CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport broker) {
            if (key(frame) == ApiKeys.FETCH.id) {
                ByteBuffer copy = frame.duplicate();
                RequestHeader header = RequestHeader.parse(copy);
                List<String> order = new ArrayList<>();
                new FetchRequestData(new ByteBufferAccessor(copy), header.apiVersion()).topics()
                        .forEach(topic -> topic.partitions().forEach(each -> order.add(topic.topicId() + "-" + each.partition())));
                last = order;
            }
            return broker.send(frame);
        }
    }

    @Test
    void aPartitionThatReturnedRecordsMovesToTheEndOfTheNextFetch(@TempDir Path dir) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(),
                Map.of("group.consumer.heartbeat.interval.ms", "200", "group.consumer.min.heartbeat.interval.ms", "100"));
             Admin admin = Admin.create(broker.properties());
             KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            var created = admin.createTopics(List.of(new NewTopic("a", 2, (short) 1), new NewTopic("b", 1, (short) 1)));
            Uuid a = created.topicId("a").get();
            Uuid b = created.topicId("b").get();
            FetchRecorder recorder = new FetchRecorder(Way.SOCKET.to(broker));
            try (Member member = new Member(recorder, ConsumerConfig.of("g", List.of("a", "b")))) {
                member.awaitPartitions(3);
                String[] writeOrder = {"a-0", "b-0", "a-1", "a-0", "b-0"};
                for (String partition : writeOrder) {
                    int dash = partition.indexOf('-');
                    producer.send(new ProducerRecord<>(partition.substring(0, dash), Integer.valueOf(partition.substring(dash + 1)), "k", "v")).get();
                    member.take(partition, 1);
                    String last = (partition.startsWith("a") ? a : b) + partition.substring(dash);
                    Wait.until("a fetch with " + last + " last", () -> recorder.last.size() == 3 && recorder.last.get(2).equals(last));
                }
                Wait.until("the rotated fetch order", () -> recorder.last.equals(List.of(a + "-1", a + "-0", b + "-0")));
            }
        }
    }
}
