import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;

/**
 * The warm client of tiered.sh: {@link PeerClient} with the commands of that script. A value has 1 KB of random bytes. In a history, it starts with
 * the record's offset, which the reader checks. A count of records is for each partition.
 */
public final class TieredClient {

    private static final int VALUE_BYTES = 1_024;
    /** In a large batch, with the record's header. */
    private static final int STORED_BYTES = 1_034;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final byte[] VALUE = new byte[VALUE_BYTES];
    private static final Map<String, Topic> TOPICS = new HashMap<>();

    private record Topic(String name, List<TopicPartition> partitions, int segmentBytes) {

        long recordsPerSegment() {
            return segmentBytes / STORED_BYTES;
        }
    }

    /** A producer of which no record may fail. */
    private static final class Writer implements AutoCloseable {

        private final KafkaProducer<byte[], byte[]> producer;
        private final AtomicReference<Exception> failure = new AtomicReference<>();

        Writer(Map<String, String> configs) {
            Properties all = PeerClient.pp("all");
            all.remove("linger.ms");
            all.putAll(configs);
            producer = new KafkaProducer<>(all);
        }

        void send(TopicPartition partition, Runnable acknowledged) {
            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, VALUE), (metadata, e) -> {
                failure.compareAndSet(null, e);
                acknowledged.run();
            });
        }

        @Override
        public void close() throws ExecutionException {
            producer.close();
            if (failure.get() != null) {
                throw new ExecutionException(failure.get());
            }
        }
    }

    public static void main(String[] args) throws Exception {
        new SplittableRandom(1).nextBytes(VALUE);
        PeerClient.serve(args[0], TieredClient::run);
    }

    private static String run(String[] w) throws Exception {
        Topic topic = w.length > 1 ? TOPICS.get(w[1]) : null;
        return switch (w[0]) {
            case "topic" -> create(w[1], Integer.parseInt(w[2]), configs(w, 3));
            case "fill" -> fill(topic, Long.parseLong(w[2]));
            case "read" -> read(topic, Long.parseLong(w[2]));
            case "steady" -> steady(topic, Integer.parseInt(w[2]), Integer.parseInt(w[3]), configs(w, 4));
            case "uploaded" -> awaitUploads(topic);
            case "replicas" -> reassign(topic, ids(w[2]));
            case "isr" -> awaitIsr(topic, ids(w[2]));
            case "rejoin" -> rejoin(topic, ids(w[2]), Path.of(w[3]));
            default -> PeerClient.cmd(w);
        };
    }

    /** topic NAME PARTITIONS CONFIG=VALUE...: creates it on broker 1. */
    private static String create(String name, int partitions, Map<String, String> configs) throws Exception {
        Map<Integer, List<Integer>> replicas = IntStream.range(0, partitions).boxed().collect(Collectors.toMap(i -> i, i -> List.of(1)));
        PeerClient.admin().createTopics(List.of(new NewTopic(name, replicas).configs(configs))).all().get();
        Topic topic = new Topic(name, IntStream.range(0, partitions).mapToObj(i -> new TopicPartition(name, i)).toList(),
                Integer.parseInt(configs.get("segment.bytes")));
        TOPICS.put(name, topic);
        // An idempotent producer's first batch can be lost unless the leader is ready (KAFKA-15591).
        await("the leaders of " + name, () -> !offsets(topic, OffsetSpec.latest()).isEmpty());
        return "ok=1";
    }

    /**
     * fill TOPIC SEGMENTS: gives each partition that many segments that are only remote, and exactly three quarters of one that is only local.
     * Returns the number of remote records that each partition has at least.
     */
    private static String fill(Topic topic, long segments) throws Exception {
        long tail = topic.recordsPerSegment() * 3 / 4;
        long first = segments * topic.recordsPerSegment() + tail / 2;
        append(topic, topic.partitions(), 0, first);
        await("the offloading of " + topic.name(), () -> lowest(topic, OffsetSpec.earliestLocal()) >= first - tail);
        Map<TopicPartition, Long> localStarts = offsets(topic, OffsetSpec.earliestLocal());
        for (TopicPartition partition : topic.partitions()) {
            append(topic, List.of(partition), first, localStarts.get(partition) + tail);
        }
        return "remote=" + lowest(topic, OffsetSpec.earliestLocal());
    }

    /** Batches are small enough to fill a segment almost completely. */
    private static void append(Topic topic, List<TopicPartition> partitions, long from, long to) throws ExecutionException {
        try (Writer writer = new Writer(Map.of("batch.size", String.valueOf(Math.min(128 << 10, topic.segmentBytes() / 128)), "linger.ms", "100"))) {
            for (long offset = from; offset < to; offset++) {
                ByteBuffer.wrap(VALUE).putLong(offset); // The producer copies the value before send returns.
                partitions.forEach(partition -> writer.send(partition, () -> { }));
            }
        }
    }

    /** read TOPIC RECORDS: one consumer with the configs of Kafka's ConsumerPerformance reads that many from offset 0, all of them remote. */
    private static String read(Topic topic, long records) throws Exception {
        if (lowest(topic, OffsetSpec.earliestLocal()) < records) {
            return "err=some_records_are_local";
        }
        Properties configs = PeerClient.cp();
        configs.putAll(Map.of("receive.buffer.bytes", "2097152", "check.crcs", "false", "auto.offset.reset", "none"));
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(configs)) {
            consumer.endOffsets(topic.partitions()); // connects
            consumer.assign(topic.partitions());
            topic.partitions().forEach(partition -> consumer.seek(partition, 0));
            long[] next = new long[topic.partitions().size()];
            long total = records * next.length;
            long start = System.nanoTime();
            for (long count = 0; count < total; ) {
                ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(100));
                for (TopicPartition partition : polled.partitions()) {
                    int index = partition.partition();
                    for (ConsumerRecord<byte[], byte[]> record : polled.records(partition)) {
                        if (record.offset() != next[index] || ByteBuffer.wrap(record.value()).getLong() != next[index]) {
                            return "err=wrong_record_for_offset_" + next[index];
                        }
                        count += next[index]++ < records ? 1 : 0;
                    }
                    if (next[index] >= records) {
                        consumer.pause(List.of(partition));
                    }
                }
                if (System.nanoTime() - start > PATIENCE_NANOS) {
                    return "err=consumed_" + count + "_of_" + total;
                }
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            return String.format(Locale.ROOT, "recs=%d mb=%.1f rate=%.0f wall=%.3f", total, mebibytes(total), mebibytes(total) / seconds, seconds);
        }
    }

    /**
     * steady TOPIC RECORDS_PER_SECOND SECONDS CONFIG=VALUE...: an open loop, whose first half second is not measured. Latency counts from the time at
     * which a record was due until its acknowledgement. Also returns how many segments were uploaded meanwhile.
     */
    private static String steady(Topic topic, int rate, int seconds, Map<String, String> configs) throws Exception {
        TopicPartition partition = topic.partitions().get(0);
        Histogram micros = new ConcurrentHistogram(3);
        long before = lowest(topic, OffsetSpec.latestTiered());
        try (Writer writer = new Writer(configs)) {
            writer.send(partition, () -> { });
            writer.producer.flush();
            long start = System.nanoTime();
            int unmeasured = rate / 2;
            for (long count = 0; count < unmeasured + (long) rate * seconds; count++) {
                long due = start + count * TimeUnit.SECONDS.toNanos(1) / rate;
                while (System.nanoTime() < due) {
                    LockSupport.parkNanos(TICK_NANOS);
                }
                writer.send(partition, count < unmeasured ? () -> { } : () -> micros.recordValue((System.nanoTime() - due) / 1_000));
            }
        }
        long uploads = Math.round((double) (lowest(topic, OffsetSpec.latestTiered()) - before) / topic.recordsPerSegment());
        return String.format(Locale.ROOT, "recs=%d p50=%.2f p99=%.2f p999=%.2f uploads=%d", micros.getTotalCount(),
                micros.getValueAtPercentile(50) / 1e3, micros.getValueAtPercentile(99) / 1e3, micros.getValueAtPercentile(99.9) / 1e3, uploads);
    }

    /** uploaded TOPIC: waits until at most one segment's records are not uploaded. */
    private static String awaitUploads(Topic topic) throws Exception {
        long end = lowest(topic, OffsetSpec.latest());
        await("the uploads of " + topic.name(), () -> end - lowest(topic, OffsetSpec.latestTiered()) <= topic.recordsPerSegment() + 1);
        return "ok=1";
    }

    /** replicas TOPIC BROKER,...: reassigns all partitions, and waits for the result. */
    private static String reassign(Topic topic, List<Integer> brokers) throws Exception {
        PeerClient.admin().alterPartitionReassignments(topic.partitions().stream()
                .collect(Collectors.toMap(partition -> partition, partition -> Optional.of(new NewPartitionReassignment(brokers))))).all().get();
        await("the reassignment of " + topic.name(), () -> PeerClient.admin().listPartitionReassignments().reassignments().get().isEmpty());
        return awaitIsr(topic, brokers);
    }

    /** isr TOPIC BROKER,...: waits until that is the ISR of all partitions. */
    private static String awaitIsr(Topic topic, List<Integer> brokers) throws Exception {
        await("the ISR " + brokers + " of " + topic.name(), () -> {
            List<TopicPartitionInfo> partitions = PeerClient.admin().describeTopics(List.of(topic.name())).allTopicNames().get().get(topic.name())
                    .partitions();
            return partitions.stream().allMatch(partition -> partition.isr().stream().map(Node::id).sorted().toList().equals(brokers));
        });
        return "ok=1";
    }

    /** rejoin TOPIC BROKER,... LOG_DIRECTORY: the ms until that ISR, from now and from the first replica in a starting broker's log directory. */
    private static String rejoin(Topic topic, List<Integer> brokers, Path logs) throws Exception {
        long start = System.nanoTime();
        await("a replica in " + logs, () -> topic.partitions().stream().anyMatch(partition -> Files.exists(logs.resolve(partition.toString()))));
        long created = System.nanoTime();
        awaitIsr(topic, brokers);
        long end = System.nanoTime();
        return "copy_ms=" + (end - created) / 1_000_000 + " total_ms=" + (end - start) / 1_000_000;
    }

    private static long lowest(Topic topic, OffsetSpec spec) throws Exception {
        return offsets(topic, spec).values().stream().mapToLong(Long::longValue).min().orElseThrow();
    }

    private static Map<TopicPartition, Long> offsets(Topic topic, OffsetSpec spec) throws Exception {
        return PeerClient.admin().listOffsets(topic.partitions().stream().collect(Collectors.toMap(partition -> partition, partition -> spec)))
                .all().get().entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        for (long start = System.nanoTime(); System.nanoTime() - start < PATIENCE_NANOS; TimeUnit.MILLISECONDS.sleep(20)) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof RetriableException)) {
                    throw e;
                }
            }
        }
        throw new IllegalStateException("Not within five minutes: " + what);
    }

    private static double mebibytes(long records) {
        return records * VALUE_BYTES / 1048576.0;
    }

    private static List<Integer> ids(String list) {
        return Stream.of(list.split(",")).map(Integer::valueOf).toList();
    }

    private static Map<String, String> configs(String[] words, int from) {
        return Stream.of(words).skip(from).map(word -> word.split("=", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
