package org.milena.benchmarks.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.milena.benchmarks.method.Meter;
import org.milena.benchmarks.method.Threads;
import org.milena.benchmarks.server.Cluster;
import org.milena.testing.Wait;

/** Share consumers that drain a backlog in one partition, which grows by a part whenever they have drained it. Each record must arrive once. */
final class Sharing {

    private static final int CONSUMERS = 16;
    private static final int PART_RECORDS = 500_000;

    private final List<KafkaShareConsumer<byte[], byte[]>> consumers = new ArrayList<>();
    /** Guarded by itself. */
    private final BitSet seen = new BitSet();
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong written = new AtomicLong();

    private Sharing() {
    }

    static void run(Cluster cluster, Meter meter) throws Exception {
        Sharing load = new Sharing();
        try (Topic topic = new Topic(cluster, 1)) {
            try {
                load.join(topic);
                meter.measureParts(() -> load.written.addAndGet(Writer.fill(topic, Values.SMALL, Map.of(), PART_RECORDS)), load::drain);
            } finally {
                load.consumers.forEach(KafkaShareConsumer::close);
            }
            // Kafka has room for only ten share groups.
            topic.admin().deleteShareGroups(List.of(topic.name())).all().get();
        }
    }

    /** Returns when every consumer has the partition, and the group has got a first record. */
    private void join(Topic topic) throws ExecutionException, InterruptedException {
        String group = topic.name();
        AlterConfigOp earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        topic.admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest))).all().get();
        for (int index = 0; index < CONSUMERS; index++) {
            Map<String, Object> configs = topic.clientConfigs(Map.of("group.id", group));
            consumers.add(new KafkaShareConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
            consumers.get(index).subscribe(List.of(topic.name()));
        }
        written.set(Writer.fill(topic, Values.SMALL, Map.of(), 1));
        Wait.until("the members of " + group, () -> {
            consumers.forEach(this::poll);
            return received.get() > 0 && topic.admin().describeShareGroups(List.of(group)).all().get().get(group).members().stream()
                    .filter(member -> !member.assignment().topicPartitions().isEmpty()).count() == CONSUMERS;
        });
    }

    private long drain() throws ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + Wait.TIMEOUT.toNanos();
        return Threads.sum(Threads.run(CONSUMERS, index -> () -> {
            long count = 0;
            while (received.get() < written.get()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("Only " + received + " of " + written + " records have arrived");
                }
                count += poll(consumers.get(index));
            }
            return count;
        }));
    }

    private int poll(KafkaShareConsumer<byte[], byte[]> consumer) {
        ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(20));
        synchronized (seen) {
            for (ConsumerRecord<byte[], byte[]> record : polled) {
                if (seen.get((int) record.offset())) {
                    throw new IllegalStateException("Offset " + record.offset() + " has arrived twice");
                }
                seen.set((int) record.offset());
            }
        }
        received.addAndGet(polled.count());
        return polled.count();
    }
}
