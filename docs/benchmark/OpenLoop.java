import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * The workload of production.sh on one broker. Each of 20 producers writes keyed records of 1 KB to its own topic of 50 partitions, and three groups
 * of two consumers read all topics. The clients have default configs. In two topics, segments roll after 30 to 60 seconds and are
 * retained for 60 seconds. With all topics rolling that often, Kafka stalls for many seconds, and its maximum cannot be measured.
 *
 * <p>A closed loop warms up both JVMs and measures the maximum rate at which records reach all groups. The open loop then sends at a fixed rate.
 * Latency is counted from the time at which a record was due to be sent, so a stall counts for every record that it delays. Two groups stay at the
 * log's tail, and provide the latencies. The third resumes every 20 seconds, catches up at full speed and pauses again.
 *
 * <p>Arguments: BOOTSTRAP, the file with client configs, the broker's process id, records per second or "half" (of the maximum), and the seconds to
 * measure. Prints "measuring" and "measured" around the measurement, and then the results as the fields of a JSON object.
 */
public final class OpenLoop {

    private static final int PRODUCERS = 20;
    private static final int PARTITIONS_PER_TOPIC = 50;
    private static final int CONSUMERS_PER_GROUP = 2;
    private static final int KEYS = 1_000_000;
    private static final int RECORD_BYTES = 1_024;
    /** The closed loop's limit on records that have not reached every group: a full batch for each partition, and a little more. */
    private static final int MAX_OUTSTANDING = 20_000;
    private static final int CLOSED_ROUNDS = 8;
    private static final int CLOSED_SECONDS = 10;
    private static final int OPEN_WARM_UP_SECONDS = 30;
    private static final long CATCH_UP_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int SHORT_LIVED_TOPICS = 2;
    private static final Map<String, String> SHORT_RETENTION = Map.of("retention.ms", "60000", "segment.ms", "60000", "segment.jitter.ms", "30000");
    private static final List<String> TOPICS = IntStream.range(0, PRODUCERS).mapToObj(i -> "events-" + i).toList();

    private final Properties config;
    private final ProcessHandle broker;
    private final Admin admin;
    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final List<Group> tailing = List.of(new Group("tailing-1", false), new Group("tailing-2", false));
    private final Group catchingUp = new Group("catching-up", true);
    private final List<Group> groups = Stream.concat(tailing.stream(), Stream.of(catchingUp)).toList();
    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] value = new byte[RECORD_BYTES];
    private final BitSet acknowledged = new BitSet();
    private final Histogram sendMicros = new ConcurrentHistogram(3);
    private final Histogram ackMicros = new ConcurrentHistogram(3);
    private final Histogram endToEndMicros = new ConcurrentHistogram(3);
    /** Assignments that consumers have received during the measurement. */
    private final AtomicLong rebalances = new AtomicLong();
    private final long origin = System.nanoTime();
    private int sent;
    /** The records that are due in this interval are measured. It is set when the open loop starts. */
    private volatile Interval measured;

    /** Times as returned by {@link #now()}. */
    private record Interval(long from, long to) {
        boolean contains(long time) {
            return time >= from && time < to;
        }
    }

    /** Counters that are read at both ends of the measurement. */
    private record Usage(long time, long brokerNanos, long clientNanos, double produces, double fetches, long deleted) { }

    private OpenLoop(Properties config, ProcessHandle broker) {
        this.config = config;
        this.broker = broker;
        admin = Admin.create(config);
        random.nextBytes(value);
    }

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> fail(e));
        OpenLoop workload = new OpenLoop(clientConfig(args[0], args[1]), ProcessHandle.of(Long.parseLong(args[2])).orElseThrow());
        workload.start();
        long maximum = workload.measureMaximum();
        long rate = args[3].equals("half") ? maximum / 2 : Long.parseLong(args[3]);
        System.err.printf("%s: the maximum is %d records/s; sending %d records/s%n", args[0], maximum, rate);
        String results = workload.runOpenLoop(rate, Integer.parseInt(args[4]));
        System.out.printf("\"maximum\":%d,\"rate\":%d,%s,%s%n", maximum, rate, results, workload.checkDelivery());
        System.exit(0);
    }

    private static Properties clientConfig(String bootstrap, String file) throws IOException {
        Properties config = Utils.loadProps(file);
        config.put("bootstrap.servers", bootstrap);
        return config;
    }

    private static void fail(Throwable cause) {
        cause.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    private void start() throws Exception {
        admin.createTopics(TOPICS.stream().map(topic -> new NewTopic(topic, PARTITIONS_PER_TOPIC, (short) 1)
                .configs(TOPICS.indexOf(topic) < SHORT_LIVED_TOPICS ? SHORT_RETENTION : Map.of())).toList()).all().get();
        require("all partitions have a leader", this::hasLeaders);
        // An idempotent producer's first batch in a new partition can be lost (KAFKA-15591), so another producer writes first.
        Properties plain = new Properties();
        plain.putAll(config);
        plain.put("enable.idempotence", "false");
        try (KafkaProducer<byte[], byte[]> first = new KafkaProducer<>(plain, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> writes = partitions()
                    .map(partition -> first.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, null))).toList();
            for (Future<RecordMetadata> write : writes) {
                write.get();
            }
        }
        groups.forEach(Group::start);
        for (int i = 0; i < PRODUCERS; i++) {
            producers.add(new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()));
        }
        require("all consumers have their partitions", () -> groups.stream().allMatch(Group::isBalanced));
    }

    private boolean hasLeaders() throws Exception {
        try {
            sumOfLogStartOffsets();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
                return false;
            }
            throw e;
        }
    }

    /** The second best round, so that neither the warm-up, nor a stall, nor the burst after a stall decides. */
    private long measureMaximum() {
        List<Long> rates = Stream.generate(() -> runClosedLoop(CLOSED_SECONDS)).limit(CLOSED_ROUNDS).toList();
        System.err.println("Records/s in the rounds of the closed loop: " + rates);
        return rates.stream().sorted().toList().get(rates.size() - 2);
    }

    /** Returns the records per second that reached the slowest group. */
    private long runClosedLoop(int seconds) {
        long start = now();
        long before = receivedByAll();
        while (now() - start < TimeUnit.SECONDS.toNanos(seconds)) {
            long allowed = Math.min(1_000, receivedByAll() + MAX_OUTSTANDING - sent);
            if (allowed <= 0) {
                LockSupport.parkNanos(TICK_NANOS);
            }
            for (int i = 0; i < allowed; i++) {
                send(now());
            }
        }
        return Math.round((receivedByAll() - before) * 1e9 / (now() - start));
    }

    private String runOpenLoop(long rate, int seconds) throws Exception {
        require("the closed loop's records have arrived", () -> receivedByAll() >= sent);
        require("all groups are stable", () -> groups.stream().allMatch(Group::isBalanced));
        long start = now();
        long from = start + TimeUnit.SECONDS.toNanos(OPEN_WARM_UP_SECONDS);
        measured = new Interval(from, from + TimeUnit.SECONDS.toNanos(seconds));
        Thread sender = new Thread(() -> sendAtFixedRate(start, rate), "sender");
        sender.start();
        TimeUnit.NANOSECONDS.sleep(measured.from() - now());
        System.out.println("measuring");
        Usage before = usage();
        TimeUnit.NANOSECONDS.sleep(measured.to() - now());
        Usage after = usage();
        System.out.println("measured");
        sender.join();
        producers.forEach(KafkaProducer::flush);
        await(() -> tailing.stream().allMatch(group -> group.received.get() >= sent)); // checkDelivery reports what is missing
        double nanos = after.time() - before.time();
        return String.format(Locale.ROOT, "\"p50\":%.1f,\"p99\":%.1f,\"p999\":%.1f,\"ackp99\":%.1f,\"sendp99\":%.1f,\"catchup\":%.0f,"
                + "\"bcores\":%.3f,\"ccores\":%.3f,\"produces\":%.0f,\"fetches\":%.0f,\"deleted\":%d,\"rebalances\":%d",
                millis(endToEndMicros, 50), millis(endToEndMicros, 99), millis(endToEndMicros, 99.9), millis(ackMicros, 99), millis(sendMicros, 99),
                catchingUp.catchUpRate(), (after.brokerNanos() - before.brokerNanos()) / nanos, (after.clientNanos() - before.clientNanos()) / nanos,
                (after.produces() - before.produces()) * 1e9 / nanos, (after.fetches() - before.fetches()) * 1e9 / nanos,
                after.deleted() - before.deleted(), rebalances.get());
    }

    /** Sleeps for at least a millisecond at a time to save CPU, which adds up to a millisecond to each latency. */
    private void sendAtFixedRate(long start, long rate) {
        long due = start;
        for (long count = 1; due < measured.to(); count++) {
            while (now() < due) {
                LockSupport.parkNanos(TICK_NANOS);
            }
            recordLatency(sendMicros, due);
            send(due);
            due = start + count * TimeUnit.SECONDS.toNanos(1) / rate;
        }
    }

    /** The value starts with the record's number and due time. The producer copies it before send returns. */
    private void send(long due) {
        int number = sent++;
        ByteBuffer.wrap(value).putInt(number).putLong(due);
        byte[] key = Utils.utf8("customer-" + random.nextInt(KEYS));
        producers.get(number % PRODUCERS).send(new ProducerRecord<>(TOPICS.get(number % PRODUCERS), key, value), (metadata, e) -> {
            if (e != null) {
                fail(e);
            }
            recordLatency(ackMicros, due);
            synchronized (acknowledged) {
                acknowledged.set(number);
            }
        });
    }

    private String checkDelivery() {
        long missing = 0;
        long duplicates = 0;
        synchronized (acknowledged) {
            for (Group group : tailing) {
                synchronized (group.numbers) {
                    missing += acknowledged.stream().filter(number -> !group.numbers.get(number)).count();
                    duplicates += group.received.get() - group.numbers.cardinality();
                }
            }
            return String.format("\"acknowledged\":%d,\"missing\":%d,\"duplicates\":%d", acknowledged.cardinality(), missing, duplicates);
        }
    }

    private Usage usage() throws Exception {
        double produces = producers.stream().mapToDouble(producer -> metric(producer.metrics(), "producer-metrics", "request-total")).sum();
        double fetches = groups.stream().flatMap(group -> group.members.stream())
                .mapToDouble(member -> metric(member.consumer.metrics(), "consumer-fetch-manager-metrics", "fetch-total")).sum();
        return new Usage(now(), cpuNanos(broker), cpuNanos(ProcessHandle.current()), produces, fetches, sumOfLogStartOffsets());
    }

    private long sumOfLogStartOffsets() throws Exception {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions().forEach(partition -> request.put(partition, OffsetSpec.earliest()));
        return admin.listOffsets(request).all().get().values().stream().mapToLong(result -> result.offset()).sum();
    }

    private long receivedByAll() {
        return groups.stream().mapToLong(group -> group.received.get()).min().orElseThrow();
    }

    private boolean isMeasured(long time) {
        Interval interval = measured;
        return interval != null && interval.contains(time);
    }

    private void recordLatency(Histogram histogram, long due) {
        if (isMeasured(due)) {
            histogram.recordValue(TimeUnit.NANOSECONDS.toMicros(now() - due));
        }
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    private static Stream<TopicPartition> partitions() {
        return TOPICS.stream().flatMap(topic -> IntStream.range(0, PARTITIONS_PER_TOPIC).mapToObj(index -> new TopicPartition(topic, index)));
    }

    private static double millis(Histogram micros, double percentile) {
        return micros.getValueAtPercentile(percentile) / 1e3;
    }

    private static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String group, String name) {
        return metrics.values().stream().filter(metric -> metric.metricName().group().equals(group) && metric.metricName().name().equals(name))
                .mapToDouble(metric -> (Double) metric.metricValue()).sum();
    }

    private static void require(String what, Callable<Boolean> condition) throws Exception {
        if (!await(condition)) {
            throw new IllegalStateException("Not within a minute: " + what);
        }
    }

    private static boolean await(Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return true;
    }

    /** A consumer group and the records that it has received. */
    private final class Group {

        private final String id;
        private final boolean pauses;
        private final List<Member> members = new ArrayList<>();
        private final BitSet numbers = new BitSet();
        private final AtomicLong received = new AtomicLong();

        Group(String id, boolean pauses) {
            this.id = id;
            this.pauses = pauses;
        }

        void start() {
            for (int i = 0; i < CONSUMERS_PER_GROUP; i++) {
                Member member = new Member(this);
                members.add(member);
                new Thread(member, id + "-" + i).start();
            }
        }

        boolean isBalanced() {
            return members.stream().allMatch(member -> member.assigned == PRODUCERS * PARTITIONS_PER_TOPIC / CONSUMERS_PER_GROUP);
        }

        /** Records per second while the members, which read at the same time, are not paused. */
        double catchUpRate() {
            return members.stream().mapToDouble(member -> member.catchUpRecords.get() * 1e9 / Math.max(1, member.catchUpNanos.get())).sum();
        }

        void receive(ConsumerRecords<byte[], byte[]> records) {
            synchronized (numbers) {
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    if (record.value() != null) {
                        ByteBuffer header = ByteBuffer.wrap(record.value());
                        numbers.set(header.getInt());
                        if (!pauses) {
                            recordLatency(endToEndMicros, header.getLong());
                        }
                        received.incrementAndGet();
                    }
                }
            }
        }
    }

    /** One consumer, on its own thread until the JVM exits. */
    private final class Member implements Runnable, ConsumerRebalanceListener {

        private final Group group;
        private final KafkaConsumer<byte[], byte[]> consumer;
        private final AtomicLong catchUpRecords = new AtomicLong();
        private final AtomicLong catchUpNanos = new AtomicLong();
        private volatile int assigned;

        Member(Group group) {
            this.group = group;
            Properties properties = new Properties();
            properties.putAll(config);
            properties.putAll(Map.of("group.id", group.id, "auto.offset.reset", "earliest"));
            consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            assigned = 0;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            assigned = consumer.assignment().size();
            if (isMeasured(now())) {
                rebalances.incrementAndGet();
            }
        }

        @Override
        public void run() {
            consumer.subscribe(TOPICS, this);
            while (!group.pauses || measured == null) {
                poll();
            }
            // The members resume at fixed times, so that they stay in step.
            for (long resume = measured.from() + CATCH_UP_PERIOD_NANOS / 4; ; resume += CATCH_UP_PERIOD_NANOS) {
                consumer.pause(consumer.assignment());
                while (now() < resume) {
                    poll();
                }
                catchUp();
            }
        }

        /** Reads up to the log end offsets of this moment. */
        private void catchUp() {
            long start = now();
            Map<TopicPartition, Long> remaining = new HashMap<>(consumer.endOffsets(consumer.assignment()));
            remaining.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
            consumer.resume(remaining.keySet());
            while (!remaining.isEmpty()) {
                ConsumerRecords<byte[], byte[]> records = poll();
                remaining.keySet().retainAll(consumer.assignment()); // A rebalance revokes partitions, and assigns others unpaused.
                for (TopicPartition partition : records.partitions()) {
                    if (consumer.position(partition) >= remaining.getOrDefault(partition, 0L)) {
                        remaining.remove(partition);
                        consumer.pause(List.of(partition));
                    }
                }
                long end = now();
                if (isMeasured(end)) {
                    catchUpRecords.addAndGet(records.count());
                    catchUpNanos.addAndGet(end - start);
                }
                start = end;
            }
        }

        private ConsumerRecords<byte[], byte[]> poll() {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(100));
            group.receive(records);
            return records;
        }
    }
}
