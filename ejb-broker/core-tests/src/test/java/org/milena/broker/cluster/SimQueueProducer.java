package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.cluster.ReferenceQueue.Job;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;
import org.milena.protocol.DeliveryTime;

/** Writes records with keys, colours, priorities and times, and remembers by a record's value what it has, so that the model reads no header. */
final class SimQueueProducer {

    /** The longest delay that passes within a run. The others are weeks. */
    static final long MAX_SHORT_DELAY_MS = 25_000;

    private static final long WEEK_MS = 7 * 24 * 3_600_000L;
    private static final int BURSTS = 2;
    private static final int BATCHES_PER_BURST = 5;
    private static final String[] COLOURS = {"red", "red", "red", "blue", "blue", "blue", "green", null};

    private final SimQueue queue;
    private final Random random;
    /** Their offsets are not set. */
    private final Map<String, Job> jobsByValue = new HashMap<>();
    private int burstsLeft;

    SimQueueProducer(SimQueue queue) {
        this.queue = queue;
        this.random = queue.random;
        this.burstsLeft = queue.options.hasBursts() ? BURSTS : 0;
    }

    /** The records of the simulation's other producers have neither key nor headers. */
    Job job(LogEntry entry) {
        Job job = jobsByValue.get(entry.value());
        return job == null ? new Job(entry.offset(), null, null, 0) : new Job(entry.offset(), job.key(), job.colour(), job.dueMs(), job.priority());
    }

    void step() {
        if (burstsLeft > 0 && random.nextInt(burstsLeft == BURSTS ? 5 : 40) == 0) {
            Partition leader = leader(PARTITIONS.get(0));
            burstsLeft -= leader == null ? 0 : 1;
            for (int batch = 0; leader != null && batch < BATCHES_PER_BURST; batch++) {
                append(leader, IntStream.range(0, 100 + random.nextInt(200)).mapToObj(index -> burstRecord()).toArray(SimpleRecord[]::new));
            }
        } else if (random.nextInt(3) == 0) {
            Partition leader = leader(PARTITIONS.get(random.nextInt(PARTITIONS.size())));
            if (leader != null) {
                append(leader, records(nextValue()));
            }
        }
    }

    /** A batch for the {@link SimTransactionalProducer}. */
    MemoryRecords transactional(long producerId, short epoch, String firstValue) {
        return MemoryRecords.withTransactionalRecords(compression(), producerId, epoch, 0, records(firstValue));
    }

    private Partition leader(TopicPartition partition) {
        return SimQueue.led(queue.client.leader(partition), partition);
    }

    private void append(Partition leader, SimpleRecord[] records) {
        try {
            leader.append(MemoryRecords.withRecords(compression(), records).buffer(), AppendOrigin.CLIENT, -1, error -> { });
        } catch (ApiException rejected) {
            // The model gets its records from the log.
        }
    }

    private Compression compression() {
        return random.nextBoolean() ? Compression.NONE : Compression.gzip().build();
    }

    private String nextValue() {
        return "q" + jobsByValue.size();
    }

    private SimpleRecord[] records(String firstValue) {
        return IntStream.range(0, 1 + random.nextInt(4))
                .mapToObj(index -> record(index == 0 ? firstValue : nextValue(), random.nextInt(5) == 0 ? null : "k" + random.nextInt(8), dueMs()))
                .toArray(SimpleRecord[]::new);
    }

    private SimpleRecord burstRecord() {
        return record(nextValue(), "b" + random.nextInt(1_000), random.nextBoolean() ? 0 : queue.wallMs() + random.nextLong(MAX_SHORT_DELAY_MS));
    }

    private long dueMs() {
        int draw = random.nextInt(40);
        return draw == 0 ? ReferenceQueue.NEVER : draw == 1 ? queue.wallMs() + WEEK_MS * random.nextInt(1, 9)
                : draw < 5 ? queue.wallMs() - random.nextInt(10_000) : draw < 12 ? queue.wallMs() + random.nextInt(2_000)
                : draw < 15 ? queue.wallMs() + random.nextInt(10_000) : 0;
    }

    /** A transaction uses one value in both partitions, and then has the same key and headers in both. */
    private SimpleRecord record(String value, String key, long dueMs) {
        Job job = jobsByValue.computeIfAbsent(value, unused -> new Job(-1, key, COLOURS[random.nextInt(COLOURS.length)], dueMs,
                random.nextInt(4) == 0 ? random.nextInt(10) : ReferenceQueue.DEFAULT_PRIORITY));
        List<Header> headers = new ArrayList<>();
        if (job.colour() != null) {
            headers.add(new RecordHeader("colour", Utils.utf8(job.colour())));
        }
        if (job.priority() != ReferenceQueue.DEFAULT_PRIORITY) {
            headers.add(new RecordHeader("JMSPriority", Utils.utf8(Integer.toString(job.priority()))));
        }
        if (job.dueMs() != 0) {
            headers.add(new RecordHeader(DeliveryTime.HEADER, Utils.utf8(job.dueMs() == ReferenceQueue.NEVER ? "soon" : Long.toString(job.dueMs()))));
        }
        return new SimpleRecord(RecordBatch.NO_TIMESTAMP, job.key() == null ? null : Utils.utf8(job.key()), Utils.utf8(value),
                headers.toArray(Header[]::new));
    }
}
