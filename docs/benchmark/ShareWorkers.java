import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The client of share.sh: share consumers drain one partition, on each broker in turn. They join before the records are produced, so the measurement
 * excludes the assignment. It ends when every record has been received and its acknowledgement committed. Prints one line of JSON per measurement.
 *
 * <p>Arguments: ROUNDS CONSUMERS RECORDS SIZE, then LABEL BOOTSTRAP PID for each broker. Round 0 warms up and is not printed.
 */
public final class ShareWorkers {

    private static final long TIMEOUT_SECONDS = 240;

    /** A broker under test, with the process whose CPU time is measured. */
    private record Target(String label, String bootstrap, long pid) {

        Duration cpu() {
            return ProcessHandle.of(pid).flatMap(process -> process.info().totalCpuDuration()).orElseThrow();
        }
    }

    private final Target target;
    private final int records;
    private final int size;
    private final String name = "share-" + System.nanoTime();
    private final List<KafkaShareConsumer<byte[], byte[]>> consumers = new ArrayList<>();
    private final BitSet received = new BitSet();
    private volatile int distinct;

    private ShareWorkers(Target target, int records, int size) {
        this.target = target;
        this.records = records;
        this.size = size;
    }

    public static void main(String[] args) throws Exception {
        List<Target> targets = new ArrayList<>();
        for (int i = 4; i < args.length; i += 3) {
            targets.add(new Target(args[i], args[i + 1], Long.parseLong(args[i + 2])));
        }
        for (int round = 0; round <= Integer.parseInt(args[0]); round++) {
            for (int i = 0; i < targets.size(); i++) {
                Target target = targets.get((i + round) % targets.size());
                String result = new ShareWorkers(target, Integer.parseInt(args[2]), Integer.parseInt(args[3])).run(Integer.parseInt(args[1]));
                if (round > 0) {
                    System.out.println(result);
                }
            }
        }
    }

    private String run(int members) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(members);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name),
                    List.of(new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET)))).all().get();
            join(admin, members);
            produce();

            Duration cpuBefore = target.cpu();
            long start = System.nanoTime();
            List<Callable<Void>> workers = consumers.stream().<Callable<Void>>map(consumer -> () -> drain(consumer)).toList();
            for (Future<Void> worker : threads.invokeAll(workers, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                worker.get();
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            double cpuMicros = target.cpu().minus(cpuBefore).toNanos() / 1e3;

            consumers.forEach(consumer -> threads.execute(consumer::close));
            threads.shutdown();
            threads.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            admin.deleteTopics(List.of(name)).all().get();
            return String.format(Locale.ROOT, "{\"label\":\"%s\",\"w\":\"share-%db\",\"recs\":%d,\"rate\":%.0f,\"bus\":%.3f,\"wall\":%.3f}",
                    target.label(), size, records, records / seconds, cpuMicros / records, seconds);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns when the coordinator has assigned the partition to every member. */
    private void join(Admin admin, int members) throws Exception {
        for (int i = 0; i < members; i++) {
            consumers.add(new KafkaShareConsumer<>(Map.of("bootstrap.servers", target.bootstrap(), "group.id", name, "fetch.max.wait.ms", "50"),
                    new ByteArrayDeserializer(), new ByteArrayDeserializer()));
            consumers.get(i).subscribe(List.of(name));
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        do {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException("The members on " + target.label() + " got no assignment");
            }
            consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(10)));
        } while (assigned(admin) < members);
        consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(10)));
    }

    private long assigned(Admin admin) {
        return admin.describeShareGroups(List.of(name)).describedGroups().get(name).toCompletionStage()
                .thenApply(group -> group.members().stream().filter(member -> !member.assignment().topicPartitions().isEmpty()).count())
                .exceptionally(notCreatedYet -> 0L).toCompletableFuture().join();
    }

    private void produce() throws Exception {
        byte[] value = new byte[size];
        new Random(1).nextBytes(value);
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", target.bootstrap(), "linger.ms", "5"), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 1; i < records; i++) {
                producer.send(new ProducerRecord<>(name, value));
            }
            if (producer.send(new ProducerRecord<>(name, value)).get().offset() != records - 1) {
                throw new IllegalStateException("Not all records were written to " + target.label());
            }
        }
    }

    private Void drain(KafkaShareConsumer<byte[], byte[]> consumer) {
        while (distinct < records) {
            ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(50));
            synchronized (received) {
                int count = distinct;
                for (var record : polled) {
                    count += received.get((int) record.offset()) ? 0 : 1;
                    received.set((int) record.offset());
                }
                distinct = count;
            }
        }
        consumer.commitSync().values().forEach(error -> error.ifPresent(failure -> {
            throw failure;
        }));
        return null;
    }
}
