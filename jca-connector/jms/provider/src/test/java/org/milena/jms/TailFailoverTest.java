package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.send;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import jakarta.jms.XAJMSContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.client.BranchXid;
import org.milena.testing.LongRun;

/** A plain subscriber while its topic gets a new leader and further partitions. {@link FailoverTest} covers a new leader in CI. */
@LongRun
class TailFailoverTest {

    @TempDir
    Path dir;

    private static List<String> nextTexts(JMSConsumer consumer, int count) throws JMSException {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            texts.add(next(consumer).getStringProperty("text"));
        }
        return texts;
    }

    @Test
    void aBranchThatIsPreparedAcrossALeaderChangeArrivesOnce() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3)) {
            MilenaXAConnectionFactory factory = cluster.factory("shop");
            factory.setResourceManager("milena-jms-failover");
            factory.setClientProperties(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "delivery.timeout.ms", "120000"));
            try (JMSContext context = factory.createContext(); XAJMSContext service = factory.createXAContext()) {
                Topic topic = context.createTopic("shop.news");
                JMSConsumer subscriber = context.createConsumer(topic);
                Xid xid = BranchXid.local(new byte[] {1});
                service.getXAResource().start(xid, XAResource.TMNOFLAGS);
                send(service, topic, "in doubt");
                service.getXAResource().end(xid, XAResource.TMSUCCESS);
                service.getXAResource().prepare(xid);
                send(context, topic, "before");
                assertThat(next(subscriber).getBody(String.class)).isEqualTo("before");

                int leader = cluster.admin.describeTopics(List.of("shop.news")).allTopicNames().get().get("shop.news").partitions().get(0).leader()
                        .id();
                cluster.admin.createPartitions(Map.of("shop.news", NewPartitions.increaseTo(3))).all().get();
                cluster.brokers.remove(leader - 1).close();
                service.getXAResource().commit(xid, false);
                assertThat(next(subscriber).getBody(String.class)).isEqualTo("in doubt");

                try (KafkaProducer<String, String> producer = new KafkaProducer<>(cluster.kafkaConfig("shop"), new StringSerializer(),
                        new StringSerializer())) {
                    for (int partition = 0; partition < 3; partition++) {
                        ProducerRecord<String, String> record = new ProducerRecord<>("shop.news", partition, null, "");
                        record.headers().add("text", new byte[] {(byte) ('0' + partition)});
                        producer.send(record).get();
                    }
                }
                assertThat(nextTexts(subscriber, 3)).containsExactlyInAnyOrder("0", "1", "2");
                assertThat(subscriber.receiveNoWait()).isNull();
            }
        }
    }
}
